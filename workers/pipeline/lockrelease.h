// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/applyrecorder.h"

namespace csis::runs {

/// Releases the locks that a killed run left on a root module's backend, but only those that --release-lock
/// names or the user confirms. It first takes the lease, which an apply that is still running would hold.
StageResult releaseLeftLocks(const Checkout &checkout, ApplyRecorder &recorder, bool &hasReleased);

} // namespace csis::runs
