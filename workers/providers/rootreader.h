// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/providers/rootmodule.h"
#include "workers/process/command.h"

namespace csis::providers {

/// The directory that `init` has filled, which is usually .terraform.
QString dataFolder(const process::Command &command);

/// Nothing unless the state is an unencrypted file of the default workspace.
std::optional<QByteArray> localState(const process::Command &command);

/// Reads the saved plan that the command names, or else the configuration and the state. A state that is not
/// a plain local file is read with `tofu state pull`. Errors: "reuse.command", "reuse.syntax", "reuse.state".
Result<RootModule> readRootModule(const process::Command &command, const QString &tofu,
                                  const std::optional<QByteArray> &knownState = {});

} // namespace csis::providers
