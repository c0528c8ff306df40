// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/observation.h"

namespace csis::runs {

// How a run brings meta-state up to date before it decides anything.

/// Finds the shared backends, and the commit that the run applies.
void openBackends(const Checkout &checkout, Observation &seen);
/// Finishes recording the applies that earlier runs left unfinished.
StageResult recoverApplies(Checkout &checkout, Observation &seen);
/// Compares meta-state with the backends. A checkout whose history lacks a recorded apply stops the run,
/// unless that was asked to update meta-state. Any other is updated.
StageResult checkBackends(Checkout &checkout, Observation &seen);
/// Records the renames that the configuration declares or that --move confirms.
StageResult recordMoves(Checkout &checkout);

} // namespace csis::runs
