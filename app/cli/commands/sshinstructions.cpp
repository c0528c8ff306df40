// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "workers/instances/instructionsfile.h"

namespace csis::cli {
namespace {

/// `ssh-instructions`: one page for all users of the instances that have `ssh_from`.
class SshInstructionsCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"ssh-instructions",
                "Write the login instructions for the instances that have ssh_from",
                CommandGroup::Resources,
                DryRun::supported(tr("Prints the instructions instead of writing them.")),
                {Globals::Project | Globals::Json},
                "ssh-instructions --out login.txt",
                Deployed::Records};
    }

    void declare(OptionSet &options) override
    {
        options.text("--out", m_file, "Write to this file instead of standard output").takesFile();
    }

    int execute(const GlobalOptions &global) override
    {
        const QString file = m_file.isEmpty() || global.dryRun ? QString() : absolutePath(m_file);
        return tell(global, runs::writeSshInstructions(deployedWithWarnings(global), file));
    }

private:
    QString m_file;
};

const RegisterCommand<SshInstructionsCommand> registerSshInstructions;

} // namespace
} // namespace csis::cli
