// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/command.h"
#include "app/cli/completionrequest.h"
#include "app/cli/manualwriter.h"

#include <expected>

namespace csis::cli {

inline constexpr int exitUsage = 2;

/// A command that is ready to execute.
struct Invocation
{
    std::shared_ptr<Command> command;
    GlobalOptions global;
};

/// Prints the help, the version or a usage error itself, and then returns the exit code as the error.
std::expected<Invocation, int> parseCommandLine(int argc, char **argv);

/// The man page or the command reference, from the declarations of the commands.
QString commandManual(ManualFormat format);

/// For shell completion. The last of `words` is the one at the cursor.
CompletionRequest completionRequest(const QStringList &words);

} // namespace csis::cli
