// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// Fills `run.leftovers` with the unrecorded instances and volumes that the user names: with --adopt or
/// --discard, in `removed`, or in answer to a question. Any that remain block their plan as duplicates.
StageResult takeOverLeftovers(RunContext &run);

} // namespace csis::runs
