// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/request.h"
#include "workers/runs/machines.h"
#include "workers/runs/runsession.h"

namespace csis::runs {

/// The options of `bootstrap`.
struct BootstrapOptions
{
    bool noEndpoints = false;
    bool removes = false;    ///< it destroys what earlier runs created
    bool isShutdown = false; ///< the removal of `destroy`, which edits no file and keeps what is in use
};

/// Loads a project and takes only the account of `request.onlyRuntime`, or of the default runtime, through
/// the phases of a run. Until this returns, `stop` stops the run. The exit code is 3 if the gate or a team
/// guard blocks the plan.
CommandAnswer runBootstrap(const TreeOptions &options, const BootstrapOptions &bootstrap, RunRequest request,
                           const Channels &channels, std::function<void()> &stop);

} // namespace csis::runs
