// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/planchecks.h"
#include "workers/runs/rootinputs.h"

namespace csis::runs {

// Checks of a project's plan that ask AWS.

/// Blocks each create for which AWS already has an untracked resource.
QList<gate::Block> duplicateBlocks(const RootInputs &inputs, const QString &account,
                                   const QList<model::ItemRef> &created);

/// Blocks a new backup policy or schedule whose role does not exist. AWS may accept it and then never run it.
QList<gate::Block> missingRoleBlocks(const RootInputs &inputs, const QList<gate::ResourceChange> &changes);

} // namespace csis::runs
