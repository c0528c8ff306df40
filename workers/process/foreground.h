// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/command.h"

namespace csis::process {

/// Runs a program with the input and output of this process, and returns its exit code. Ctrl+C is left to the
/// program, so that it can finish cleanly.
Result<int> runInForeground(const Command &command);

} // namespace csis::process
