// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/process/foreground.h"

#include "workers/process/commandlog.h"

#include <QProcess>

#include <csignal>

using namespace Qt::StringLiterals;

namespace csis::process {

Result<int> runInForeground(const Command &command)
{
    const Result<QString> program = resolveProgram(command.program, command.environment);
    if (!program) {
        logMissing(command);
        return std::unexpected(program.error());
    }
    QProcess child;
    child.setProcessEnvironment(command.environment);
    child.setWorkingDirectory(command.folder);
    child.setProcessChannelMode(QProcess::ForwardedChannels);
    child.setInputChannelMode(QProcess::ForwardedInputChannel);
    // A handler, unlike SIG_IGN, is not inherited by the program.
    const auto previous = std::signal(SIGINT, [](int) {});
    logLifetime(child, command);
    child.start(*program, command.arguments);
    const bool finished = child.waitForFinished(-1) && child.exitStatus() == QProcess::NormalExit;
    std::signal(SIGINT, previous);
    if (!finished)
        return failure(u"process.crashed"_s, *program + u": "_s + child.errorString());
    return child.exitCode();
}

} // namespace csis::process
