// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/observation.h"

namespace csis::runs {

/// Stops if another project has created a role that this one needs. Otherwise it gives the run the project's
/// UUID, which is a new one if the project has none.
StageResult checkNamesakes(Checkout &checkout, Observation &seen);

} // namespace csis::runs
