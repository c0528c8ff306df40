// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/forecast.h"
#include "workers/pipeline/observation.h"

namespace csis::runs {

/// What the account of these root modules lacks. Unless one of them or an instance is new or changed, only
/// the roles and the budget are compared.
live::Readiness readinessOf(const Checkout &checkout, const model::AwsRuntime &runtime,
                            const QString &account, const QList<lifecycle::Root> &roots);

/// If the request fails, the plan's check blocks a change of a stopped instance's type instead.
PowerStates askPowerStates(const Checkout &checkout, const AccountIds &accounts);

/// After a failure, names the instances that ran before their change, and are stopped now.
void noteInstancesLeftStopped(const Checkout &checkout, const Observation &seen,
                              const events::Forecast &forecast);

/// Blocks the changes of mounts that an instance has to be running for.
StageResult checkStoppedInstances(const Checkout &checkout, const QList<lifecycle::Root> &roots,
                                  const PowerStates &power);

/// For `destroy`: sets `isMissing` if the first apply ended before it had created any state bucket.
StageResult checkStateBucket(const Checkout &checkout, bool &isMissing);

/// Asks only which snapshots and AMIs the account lacks, among those that this run would start from.
live::AccountLook lookForLaunchSources(const Checkout &checkout, const AccountIds &accounts);

} // namespace csis::runs
