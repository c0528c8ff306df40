// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/sshconfig.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class SshConfigCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"ssh-config",
                "Write SSH host entries for ssh, scp and VS Code",
                CommandGroup::Resources,
                DryRun::supported(tr("Prints the entries instead of writing the file.")),
                {Globals::Project | Globals::Json},
                "ssh-config --user NAME --out ~/.ssh/lab.conf"};
    }

    void declare(OptionSet &options) override
    {
        options.text("--user", m_request.user, "The account to log in as", OptionSet::Presence::Required);
        options.text("--identity", m_request.identityFile, "The SSH private key file");
        options.text("--prefix", m_request.prefix, "Start each host's name with this text");
        options.text("--out", m_request.file, "Write to this file instead of standard output");
    }

    int execute(const GlobalOptions &global) override
    {
        m_request.tree = treeOptions(global);
        m_request.file = global.dryRun || m_request.file.isEmpty() ? QString() : absolutePath(m_request.file);
        if (!m_request.identityFile.isEmpty() && !m_request.identityFile.startsWith("~/"_L1))
            m_request.identityFile = absolutePath(m_request.identityFile);
        return tell(global, runs::writeSshConfig(m_request));
    }

private:
    runs::SshConfigRequest m_request;
};

const RegisterCommand<SshConfigCommand> registerSshConfig;

} // namespace
} // namespace csis::cli
