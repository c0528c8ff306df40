// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/detailedplan.h"
#include "workers/pipeline/runcontext.h"

namespace csis::runs {

// What a run settles before it plans.

/// Records the renames that the configuration declares or that --move confirms.
StageResult recordMoves(RunContext &context);
/// The runtimes that have no root module in this run because their last item is gone, while their account
/// still has to change. It may be billed for endpoints.
QStringList runtimesWithOnlyAnAccount(const RunContext &context);
/// Checks the AWS account of each root module of the emission, and sends the event `target`.
StageResult checkAccounts(RunContext &context);
/// Finishes recording the applies that earlier runs left unfinished.
StageResult recoverApplies(RunContext &context);
/// Finds the shared backends, and the commit that the run applies.
void openBackends(RunContext &context);

/// Compares meta-state with the backends before a run plans. A checkout whose history lacks a recorded apply
/// stops the run, unless that was asked to update meta-state. Any other is updated.
StageResult checkBackends(RunContext &context);
/// Blocks a run whose `id` or `region` is not that of the recorded resources.
StageResult checkProject(RunContext &context);
/// Reports the destroys that need a decision from the user. They fail a run that plans, and are warnings
/// otherwise.
StageResult checkIntent(RunContext &context);
/// The keys of the templates must not reach an instance in AWS.
StageResult checkExampleKeys(RunContext &context);
/// Those that checkIntent() has left until after the plans.
StageResult reportLateBlocks(RunContext &context);

// Checks of a project's plan that ask AWS.

/// Blocks each create for which AWS already has an untracked resource.
QList<gate::Block> duplicateBlocks(const RootInputs &inputs, const QString &account,
                                   const QList<model::ItemRef> &created);

/// Blocks a new or changed backup policy or schedule whose role does not exist. AWS may accept it and then
/// never run it.
QList<gate::Block> missingRoleBlocks(RunContext &context, const lifecycle::Root &root,
                                     const QList<gate::ResourceChange> &changes);

/// What becomes of a removed item. It asks AWS whether a volume still exists.
events::Note removalNote(const RunContext &context, const lifecycle::RemovalDecision &removal);

} // namespace csis::runs
