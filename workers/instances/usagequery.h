// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/prices.h"
#include "core/operations/deployment.h"
#include "core/overview/othercosts.h"
#include "workers/instances/deployedproject.h"

namespace csis::runs {

/// What to estimate the cost of.
struct UsageScope
{
    QStringList names = {};  ///< of instances; empty for all instances and storages
    QDate earlierMonth = {}; ///< invalid for this month
};

/// Asks CloudWatch how the items and `others` were used. The user's cache keeps the answers, so that it asks
/// only for the new hours of each, and at most every quarter of an hour. `status` is what EC2 reports.
overview::UsageReport queryUsage(const DeployedProject &project, const operations::DeploymentStatus &status,
                                 const cost::PriceBook &prices, const UsageScope &scope,
                                 const QList<overview::OtherResource> &others = {});

} // namespace csis::runs
