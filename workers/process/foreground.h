// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/command.h"

namespace csis::process {

enum class Terminal {
    Interactive, ///< the program gets this process's input and output
    Log,         ///< it gets no input, and all its output goes to standard error
};

/// Runs a program in this process group and returns its exit code. Ctrl+C is left to the program, so that it
/// can finish cleanly.
Result<int> runInForeground(const Command &command, Terminal terminal);

} // namespace csis::process
