// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

// A run reports the pending changes before its plans, and again at its end.
namespace csis::runs {

void sendForecast(RunContext &context);
/// Every run notes what is pending inside instances. An apply also says whether everything is in effect.
void reportRemaining(const RunContext &context);

} // namespace csis::runs
