// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/command.h"

class QProcess;

namespace csis::process {

/// Logs the start and the end of `child`, which is about to run `command`.
void logLifetime(QProcess &child, const Command &command);

/// Logs that the program of `command` was not found.
void logMissing(const Command &command);

} // namespace csis::process
