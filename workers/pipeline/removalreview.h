// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/observation.h"

namespace csis::runs {

// What lifecycle::decideRemoval() needs in a run: proofs from the checkout, and requests from the user.

void findProofs(Checkout &checkout, const Observation &seen, lifecycle::RunOptions &options);
/// Lets the user confirm each deletion and each restored access without evidence by its name, if nothing
/// else blocks the run.
void askForNames(Checkout &checkout, lifecycle::RunOptions &options);

// These leave the evidence for later runs.
void saveSightings(Checkout &checkout);
void saveRevocations(Checkout &checkout);

} // namespace csis::runs
