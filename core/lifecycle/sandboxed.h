// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

namespace csis::lifecycle {

/// Where the sandbox keeps its meta-state, states and generated files, relative to the project.
inline constexpr QLatin1StringView sandboxFolder{".csis/sandbox"};

/// The configuration from which sandbox runs are generated: files go to the sandbox's folder, every state
/// backend is a local one in that folder, and all runtimes share the emulator's one account.
config::ConfigurationPtr sandboxed(const config::Configuration &configuration);

} // namespace csis::lifecycle
