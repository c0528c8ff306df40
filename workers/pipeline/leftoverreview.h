// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/decisions.h"

namespace csis::runs {

/// Fills `options.leftovers` with the unrecorded instances and volumes that the user names: with --adopt or
/// --discard, in `removed`, or in answer to a question. Any that remain block their plan as duplicates.
StageResult takeOverLeftovers(const Checkout &checkout, const Observation &seen, Decisions &decisions);

} // namespace csis::runs
