// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/observation.h"

namespace csis::runs {

/// Stops if the estate of a stateless root module has resources although meta-state records none. They are
/// those of another project with the same ID, or of an apply that this checkout has not pulled.
StageResult checkEstateOwners(const Checkout &checkout, Observation &seen);

} // namespace csis::runs
