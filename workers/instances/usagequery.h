// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/prices.h"
#include "core/operations/deployment.h"
#include "core/overview/usage.h"
#include "workers/instances/deployedproject.h"

namespace csis::runs {

/// Asks CloudWatch how the named items, or all, were used. The user's cache keeps the answers, so that it
/// asks only for the new hours of each, and at most every quarter of an hour. `status` is what EC2 reports.
overview::UsageReport queryUsage(const DeployedProject &project, const operations::DeploymentStatus &status,
                                 const cost::PriceBook &prices, const QStringList &names);

} // namespace csis::runs
