// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// Adds to `run.leftovers` the parts that exist in AWS and in no state: schedules, parameters, backup
/// policies, access points, mount targets and security groups. None holds data, so none needs a question of
/// its own.
StageResult findLeftParts(RunContext &run);

} // namespace csis::runs
