// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/applyhost.h"

#include "core/providers/say.h"
#include "workers/process/bundle.h"
#include "workers/providers/commandcheck.h"
#include "workers/providers/reuse.h"

#include <QDir>
#include <QProcess>
#include <QTextStream>

#include <csignal>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

constexpr int notStarted = 127;

void runAttached(const process::Command &command, QProcess &tofu)
{
    ProviderReuse reuse;
    reuse.allowApplies(true);
    const Result<Attachment> attachment = reuse.attach(command, command.program);
    tofu.setProcessEnvironment(attachment ? attachment->environment() : command.environment);
    tofu.setProcessChannelMode(QProcess::ForwardedChannels);
    tofu.start(command.program, command.arguments);
    // These signals go to the whole group, and OpenTofu needs the provider while it stops.
    for (const int signal : {SIGINT, SIGTERM, SIGHUP})
        std::signal(signal, SIG_IGN);
    tofu.waitForFinished(-1);
    if (const auto cause = attachment && tofu.exitCode() != 0 ? attachment->failureCause() : std::nullopt)
        QTextStream(stderr)
            << tr("Provider reuse failed: %1. Run again, if necessary with CSIS_PROVIDER_REUSE=off.")
                   .arg(cause->message)
            << '\n';
}

} // namespace

std::optional<process::Command> hostedApply(const process::Command &command)
{
    if (!command.arguments.startsWith(u"apply"_s) || !checkCommand(command, command.program))
        return std::nullopt;
    const QString tofu = process::resolveProgram(command.program, command.environment).value_or(QString());
    return process::Command{process::ownProgram(), QStringList{hostArgument, tofu} + command.arguments,
                            command.folder, command.environment};
}

int hostApply(const QStringList &commandLine)
{
    QProcess tofu;
    runAttached({commandLine.value(0), commandLine.mid(1), QDir::currentPath()}, tofu);
    if (tofu.error() == QProcess::FailedToStart) {
        QTextStream(stderr) << tofu.errorString() << '\n';
        return notStarted;
    }
    if (tofu.exitStatus() == QProcess::CrashExit) { // the exit code is the signal
        std::signal(tofu.exitCode(), SIG_DFL);
        std::raise(tofu.exitCode());
    }
    return tofu.exitCode();
}

} // namespace csis::providers
