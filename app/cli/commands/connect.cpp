// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/connect.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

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
                "connect db\nconnect db --user NAME --command uptime"};
    }

    void declare(OptionSet &options) override
    {
        options.text("instance", m_request.instance, "The instance's name, host name or alias",
                     OptionSet::Presence::Required);
        options.text("--user", m_request.user, "Log in as this user, with SSH tunneled through SSM");
        options.text("--identity", m_request.identityFile, "The SSH private key file (requires --user)");
        options.text("--command", m_command, "Run this instead of a shell (requires --user)");
        options.flag("--print", m_request.printOnly, "Print the command instead of running it");
    }

    int execute(const GlobalOptions &global) override
    {
        if (m_request.user.isEmpty() && !(m_command + m_request.identityFile).isEmpty())
            return tell(global, {2, {}, {tr("connect: --command and --identity require --user")}});
        m_request.tree = treeOptions(global);
        m_request.printOnly = m_request.printOnly || global.dryRun;
        if (!m_command.isEmpty())
            m_request.command = {m_command};
        return tell(global, runs::connectToInstance(m_request));
    }

private:
    runs::ConnectRequest m_request;
    QString m_command;
};

const RegisterCommand<ConnectCommand> registerConnect;

} // namespace
} // namespace csis::cli
