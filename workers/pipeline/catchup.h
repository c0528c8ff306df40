// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/observation.h"
#include "workers/team/metastatesync.h"

namespace csis::runs {

// How a run brings meta-state up to date before it decides anything.

/// The shared backends of a project.
struct OpenBackends
{
    QList<std::shared_ptr<SharedBackend>> all;
    QString commit;                      ///< that the run applies
    std::optional<MetaStateUpdate> read; ///< reset it when this run writes to a backend
};

/// With `readsAhead`, it also reads them, unless the project has never been applied. That blocks.
OpenBackends openBackends(const Checkout &checkout, bool readsAhead);
/// Finishes recording the applies that earlier runs left unfinished.
StageResult recoverApplies(Checkout &checkout, Observation &seen);
/// Compares meta-state with the backends. A checkout whose history lacks a recorded apply stops the run,
/// unless that was asked to update meta-state. Any other is updated.
StageResult checkBackends(Checkout &checkout, std::optional<MetaStateUpdate> read, Observation &seen);
/// Records the renames that the configuration declares or that --move confirms.
StageResult recordMoves(Checkout &checkout);

} // namespace csis::runs
