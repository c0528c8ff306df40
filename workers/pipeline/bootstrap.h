// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/request.h"
#include "workers/runs/machines.h"
#include "workers/runs/runsession.h"

namespace csis::runs {

/// Loads a project and runs only the stages for the account of `request.onlyRuntime`, or of the default
/// runtime. `request.bootstrap` must be set. Until this returns, `stop` stops the run. The exit code is 3 if
/// the gate or a team guard blocks the plan.
CommandAnswer runBootstrap(const TreeOptions &options, RunRequest request, const Channels &channels,
                           std::function<void()> &stop);

} // namespace csis::runs
