// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/runcontext.h"

namespace csis::runs {

// Checks of a project's plan that need more than the gate has.

/// Blocks each create for which AWS already has an untracked resource.
QList<gate::Block> duplicateBlocks(const RunContext &context, const lifecycle::Root &root,
                                   const QList<events::Change> &changes);

/// Blocks a plan that drops a removal policy which a resource's tag has and meta-state lacks.
QList<gate::Block> policyTagBlocks(const RunContext &context, const lifecycle::Root &root,
                                   const QByteArray &planJson);

/// Blocks each change of type that would start a stopped instance, as the provider does.
QList<gate::Block> startBlocks(const RunContext &context, const QByteArray &planJson);

/// Blocks a new backup policy or schedule whose role does not exist. AWS may accept it and then never run it.
QList<gate::Block> missingRoleBlocks(const RunContext &context, const lifecycle::Root &root,
                                     const QList<events::Change> &changes);

/// The changes of `protect`, `on_remove` and `final_snapshot` that an apply would record. No plan shows them.
gate::PlanTerms policyChanges(const RunContext &context, const lifecycle::Root &root);

/// The instances that a plan leaves with an unencrypted root volume.
QStringList unencryptedInstances(const RunContext &context, const QByteArray &planJson);

} // namespace csis::runs
