// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// Fails an apply after which someone keeps access that the configuration has taken away.
StageResult requireRevocations(RunContext &run);

/// Fails `apply` if it has held changes back only because `apply_storage` or `apply_instances` is missing.
StageResult requireApplyKeys(RunContext &run);

} // namespace csis::runs
