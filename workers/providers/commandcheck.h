// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/command.h"

namespace csis::providers {

/// Checks the setting, the OpenTofu program, the arguments, the environment and the CLI configuration.
/// Errors: "reuse.off", "reuse.command", "reuse.environment".
Result<void> checkCommand(const process::Command &command, const QString &tofu);

} // namespace csis::providers
