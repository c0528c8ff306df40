// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/estimate.h"
#include "core/pending/pendingchanges.h"
#include "workers/runs/tree.h"

namespace csis::runs {

/// Asks AWS for the types of the root volumes whose size is about to change. An instance takes that type from
/// its AMI, so the YAML does not have it. One that cannot be read is left out, and then priced as gp3.
cost::Reported rootVolumeTypes(const LoadedTree &tree, const pending::PendingChanges &pending);

} // namespace csis::runs
