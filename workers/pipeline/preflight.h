// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// What the account of these root modules lacks. Unless one of them or an instance is new or changed, only
/// the roles and the budget are compared.
live::Readiness readinessOf(const RunContext &context, const model::AwsRuntime &runtime,
                            const QList<lifecycle::Root> &roots);

/// The types that stopped instances have in AWS, where the project declares others. If the request fails,
/// the plan's check blocks the change instead. It also fills `context.isStopped`.
QMap<QString, QString> typesOfStoppedInstances(RunContext &context);

/// After a failure, names the instances that ran before their change, and are stopped now.
void noteInstancesLeftStopped(RunContext &context);

/// Blocks the changes of mounts that an instance has to be running for.
StageResult checkStoppedInstances(RunContext &context);

/// For `destroy`: sets `lacksStateBucket` if the first apply ended before it had created any.
StageResult checkStateBucket(RunContext &context);

/// Asks only which snapshots and AMIs the account lacks, among those that this run would start from.
live::AccountLook lookForLaunchSources(const RunContext &context);

} // namespace csis::runs
