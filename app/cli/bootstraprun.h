// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/globaloptions.h"
#include "workers/project/bootstrap.h"

namespace csis::cli {

/// Runs `bootstrap` in this process and returns its exit code. `eventsFile` is the value of --events.
int runBootstrap(const runs::BootstrapRequest &request, const GlobalOptions &global,
                 const QString &eventsFile);

/// Asks whether to run `bootstrap`, which then asks about its own plan. True if it succeeded.
bool offerBootstrap(const GlobalOptions &global, const QString &runtime);

} // namespace csis::cli
