// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/decisions.h"

// A run reports the pending changes before its plans, and again at its end.
namespace csis::runs {

void sendForecast(const Checkout &checkout, const Observation &seen, Decisions &decisions);
/// Every run notes what is pending inside instances. An apply also says whether everything is in effect.
void reportRemaining(const Checkout &checkout, const Observation &seen, const Decisions &decisions,
                     pending::ApplyProgress progress);

} // namespace csis::runs
