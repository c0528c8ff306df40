// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/bootstraproot.h"
#include "core/live/readiness.h"
#include "workers/cloud/awsclient.h"

namespace csis::cloud {

/// Looks for what `bootstrap` creates, and for the zone's instance types and the quotas that the instances
/// which do not exist yet need. `needs.subnet` must be an ID, or empty.
live::Readiness checkReadiness(const AwsClient &client, const aws::BootstrapInputs &needs);
/// Only warnings, because an institution may deny budgets.
QList<live::Shortfall> budgetShortfalls(const AwsClient &client, const aws::BootstrapInputs &needs);
/// Sorted.
Result<QStringList> zonesOffering(const AwsClient &client, const QString &machineType);

/// The shortfall of a project whose `needs.lacksAccountId` is set.
live::Shortfall missingAccountId();

} // namespace csis::cloud
