// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/instances/deployedproject.h"

namespace csis::runs {

/// An instance's serial console, without decrypted values. It needs neither the agent nor a network there.
CommandAnswer readConsoleLog(const DeployedProject &project, const QString &instance);

} // namespace csis::runs
