// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/declaredcommand.h"

namespace csis::cli {

/// Gives process::hints() this run's --target, --root-dir and --overlay, here and in child processes. Call
/// it while CSIS_TARGET still has the value of the user's shell.
void installHintContext(const DeclaredCommands &commands, const DeclaredCommand &running,
                        const GlobalOptions &global);

} // namespace csis::cli
