// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/detailedplan.h"
#include "workers/runs/steps.h"
#include "workers/team/sharedbackend.h"

// OpenTofu believes a backend that denies once that a state exists. The run knows better from its own reads.
namespace csis::runs {

/// Whether the plan in this folder was made without the state that the run has read.
bool hasMissedState(const SharedBackend &backend, const QString &folder);

/// Runs a plan or an apply again, a few times, if it has missed a state. Neither has changed anything by
/// then. `hasProducers` says that all the states which a plan reads from other root modules exist.
void repeatIfStateIsMissed(PlannedStep &step, const std::shared_ptr<SharedBackend> &backend,
                           bool hasProducers);

/// Tells the backend what the apply of this plan must have left in it.
void expectAppliedState(SharedBackend &backend, const gate::DetailedPlan &plan, bool hasSucceeded);

} // namespace csis::runs
