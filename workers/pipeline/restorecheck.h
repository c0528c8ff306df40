// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/checkout.h"

namespace csis::runs {

/// Looks in AWS for the final snapshot of each deleted volume that the run would create again, and records
/// what it finds. Also lets the run create the lost volumes that `undelete` has given a snapshot.
StageResult prepareRestores(Checkout &checkout, QList<gate::GuardSanction> &allowed);

/// Restores all of those volumes from their final snapshots, with --restore-volumes or if the user agrees
/// during a redeployment.
StageResult restoreAllVolumes(Checkout &checkout, const lifecycle::RunOptions &options);

} // namespace csis::runs
