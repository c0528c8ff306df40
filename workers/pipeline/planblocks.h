// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/detailedplan.h"
#include "workers/runs/rootinputs.h"

namespace csis::runs {

// Checks of a project's plan that ask AWS.

/// Blocks each create for which AWS already has an untracked resource.
QList<gate::Block> duplicateBlocks(const RootInputs &inputs, const QString &account,
                                   const QList<model::ItemRef> &created);

/// Blocks a new or changed backup policy or schedule whose role does not exist. AWS may accept it and then
/// never run it. Sets `needsPromisedRole` if it relies on one of `promisedRoles`.
QList<gate::Block> missingRoleBlocks(const RootInputs &inputs, const QList<gate::ResourceChange> &changes,
                                     const QStringList &promisedRoles, bool &needsPromisedRole);

} // namespace csis::runs
