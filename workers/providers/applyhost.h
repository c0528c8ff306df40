// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/command.h"

namespace csis::providers {

/// An internal first argument of the CLI, which calls hostApply() with the other arguments.
inline constexpr QLatin1StringView hostArgument{"host-apply"};

/// An apply must be able to finish after its run was killed, and so must its relay. For an apply that could
/// reuse the provider, this returns a command that holds the relay for exactly as long as OpenTofu runs.
std::optional<process::Command> hostedApply(const process::Command &command);

/// Runs OpenTofu in this process group, attached if that is possible. Ends as OpenTofu ended.
int hostApply(const QStringList &commandLine);

} // namespace csis::providers
