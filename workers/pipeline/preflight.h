// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// Looks for what the account lacks. Unless a root module or an instance is new or changed, it only warns of
/// roles that are out of date. It blocks at once only if not even the backends could be read.
StageResult surveyAccount(RunContext &context);
/// Stops a run before its first root module if the account lacks something that a later one needs. A run that
/// only plans has had warnings instead.
StageResult checkReadiness(RunContext &context);

/// The types that stopped instances have in AWS, where the project declares others. If the request fails,
/// the plan's check blocks the change instead. It also fills `context.isStopped`.
QMap<QString, QString> typesOfStoppedInstances(RunContext &context);

/// Blocks the changes of mounts that an instance has to be running for.
StageResult checkStoppedInstances(RunContext &context);

} // namespace csis::runs
