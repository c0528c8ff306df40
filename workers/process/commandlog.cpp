// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/process/commandlog.h"

#include "workers/logging/diagnosticlog.h"

#include <QElapsedTimer>
#include <QProcess>

using namespace Qt::StringLiterals;

namespace csis::process {
namespace {

// An argument can be a secret, so only these words are logged.
QByteArray loggedCommand(const Command &command)
{
    static const QStringList programs = u"aws cs-image-system git packer ssh terraform tofu"_s.split(u' ');
    static const QStringList words =
        u"add apply apply-check bootstrap build cat-file commit configure diff export-credentials fmt "
        u"gate-plan "
        "init log ls-files ls-tree merge-base output plan providers pull push rev-list rev-parse show "
        "side-effect "
        "ssm start-session state state-migration stateless-step status unmount untaint validate verify "
        "version"_s.split(u' ');
    const QString program = command.program.section(u'/', -1);
    QByteArray text = programs.contains(program) ? program.toUtf8() : logging::name(program);
    qsizetype omitted = command.arguments.size();
    for (const QString &argument : command.arguments) {
        if (programs.contains(program) && words.contains(argument)) {
            text += ' ' + argument.toUtf8();
            --omitted;
        }
    }
    if (omitted > 0)
        text += " (+" + QByteArray::number(omitted) + " not shown)";
    return text;
}

} // namespace

void logLifetime(QProcess &child, const Command &command)
{
    if (!logging::process().isDebugEnabled())
        return;
    const QByteArray text = loggedCommand(command);
    QElapsedTimer clock;
    clock.start();
    QObject::connect(&child, &QProcess::started, &child, [&child, text] {
        qCDebug(logging::process, "%s: started as process %d", text.constData(), int(child.processId()));
    });
    QObject::connect(
        &child, &QProcess::finished, &child, [text, clock](int code, QProcess::ExitStatus status) {
            qCDebug(logging::process, "%s: %s %d after %d ms", text.constData(),
                    status == QProcess::NormalExit ? "exit code" : "signal", code, int(clock.elapsed()));
        });
    QObject::connect(&child, &QProcess::errorOccurred, &child, [text](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            qCDebug(logging::process, "%s: could not be started", text.constData());
    });
}

void logMissing(const Command &command)
{
    qCDebug(logging::process, "%s: not found", loggedCommand(command).constData());
}

} // namespace csis::process
