// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/connect.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/streams.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

std::optional<runs::PortForward> parseForward(const QString &text)
{
    static const QRegularExpression ports(uR"(\A(?:([1-9]\d{0,4}):)?([1-9]\d{0,4})\z)"_s);
    const QRegularExpressionMatch found = ports.match(text);
    const runs::PortForward forward{found.captured(found.hasCaptured(1) ? 1 : 2).toInt(),
                                    found.captured(2).toInt()};
    if (!found.hasMatch() || std::max(forward.local, forward.remote) > std::numeric_limits<quint16>::max())
        return std::nullopt;
    return forward;
}

class ConnectCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"connect",
                "Log in to an instance through AWS Systems Manager",
                CommandGroup::Main,
                DryRun::supported(tr("Same as --print.")),
                {Globals::Project | Globals::Json},
                "connect db\nconnect db --user NAME --command uptime\nconnect db --user NAME --forward 8888",
                Deployed::Instances};
    }

    void declare(OptionSet &options) override
    {
        options
            .text("instance", m_request.instance, "The instance's name, host name or alias",
                  OptionSet::Presence::Required)
            .namesInstance();
        options.text("--user", m_request.user, "Log in as this user, with SSH tunneled through SSM")
            .takesUser();
        options.text("--identity", m_request.identityFile, "The SSH private key file (requires --user)")
            .takesFile();
        options.text("--command", m_command, "Run this instead of a shell (requires --user)");
        options.list("--forward", m_forwards,
                     "Forward PORT, or LOCAL:PORT, to the instance during the session (requires --user)");
        options
            .flag("--direct", m_request.isDirect,
                  "Use the fixed address of ssh_from instead of Systems Manager")
            .needs("--user");
        options.flag("--print", m_request.printOnly, "Print the command instead of running it");
        options
            .flag("--check", m_request.checksOnly,
                  "Check the sign-in, the instance and the programs, and start no session")
            .excludes("--print");
    }

    int execute(const GlobalOptions &global) override
    {
        if (m_request.user.isEmpty() &&
            !((m_command + m_request.identityFile).isEmpty() && m_forwards.isEmpty()))
            return tell(global, {2, {}, {tr("connect: --command, --forward and --identity require --user")}});
        for (const QString &text : std::as_const(m_forwards)) {
            const std::optional<runs::PortForward> forward = parseForward(text);
            if (!forward)
                return tell(
                    global,
                    {2,
                     {},
                     {tr("connect: --forward takes PORT or LOCAL:PORT, each from 1 to 65535, not '%1'")
                          .arg(text)}});
            m_request.forwards.append(*forward);
        }
        m_request.printOnly = m_request.printOnly || global.dryRun;
        m_request.progress = complain;
        // A background job that took the terminal would be suspended.
        const pid_t foreground = ::tcgetpgrp(STDIN_FILENO);
        m_request.hasTerminal = Streams::current().isTyped && Streams::current().isTerminal &&
                                (foreground < 0 || foreground == ::getpgrp());
        if (!m_command.isEmpty())
            m_request.command = {m_command};
        return tell(global, runs::connectToInstance(deployedWithWarnings(global), m_request));
    }

private:
    runs::ConnectRequest m_request;
    QString m_command;
    QStringList m_forwards;
};

const RegisterCommand<ConnectCommand> registerConnect;

} // namespace
} // namespace csis::cli
