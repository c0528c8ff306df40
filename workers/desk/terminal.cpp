// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/desk/terminal.h"

#include "core/base/text.h"

#include <QCoreApplication>
#include <QProcess>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

struct TerminalText
{
    Q_DECLARE_TR_FUNCTIONS(csis::desk::Terminal)
};

/// The option after which a terminal takes a program and its arguments.
QString commandOption(const QString &terminal)
{
    const QString name = terminal.section(u'/', -1);
    if (name == "xdg-terminal-exec"_L1 || name == "gnome-terminal"_L1 || name == "ptyxis"_L1)
        return u"--"_s;
    return name == "xfce4-terminal"_L1 ? u"-x"_s : u"-e"_s;
}

} // namespace

Result<void> openTerminal(const QStringList &command, const QString &directory,
                          const QProcessEnvironment &environment)
{
    // The command is passed as the script's arguments, so the shell does not interpret it.
    const QStringList script{u"sh"_s, u"-c"_s, uR"("$@" || { echo "$0"; read -r _; })"_s,
                             TerminalText::tr("Press Enter to close this window.")};
    const QStringList path = environment.value(u"PATH"_s).split(u':', Qt::SkipEmptyParts);
    for (const QString &name :
         {environment.value(u"TERMINAL"_s), u"xdg-terminal-exec"_s, u"x-terminal-emulator"_s,
          u"gnome-terminal"_s, u"ptyxis"_s, u"konsole"_s, u"xfce4-terminal"_s, u"xterm"_s}) {
        const QString terminal = name.isEmpty() ? name : QStandardPaths::findExecutable(name, path);
        if (terminal.isEmpty())
            continue;
        QProcess process;
        process.setProgram(terminal);
        process.setArguments(QStringList{commandOption(terminal)} + script + command);
        process.setWorkingDirectory(directory);
        process.setProcessEnvironment(environment);
        if (process.startDetached())
            return {};
    }
    QStringList quoted;
    for (const QString &argument : command)
        quoted.append(shellQuote(argument));
    return failure(
        u"terminal.missing"_s,
        TerminalText::tr("No terminal program was found. Set TERMINAL, or run this command yourself:\n\n%1")
            .arg(quoted.join(u' ')));
}

} // namespace csis::desk
