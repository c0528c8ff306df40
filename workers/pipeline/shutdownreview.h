// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/observation.h"

namespace csis::runs {

/// For `destroy`: requests the removal of everything, lists it, and has the user confirm that.
StageResult requestShutdown(Checkout &checkout, const Observation &seen, lifecycle::RunOptions &options);

} // namespace csis::runs
