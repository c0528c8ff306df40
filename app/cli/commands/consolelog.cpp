// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/consolelog.h"
#include "app/cli/commands/answers.h"

namespace csis::cli {
namespace {

/// `console-log`.
class ConsoleLogCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"console-log",
                "Print an instance's boot and kernel messages",
                CommandGroup::Resources,
                DryRun::readOnly(),
                {Globals::Project | Globals::Json},
                "console-log db",
                Deployed::Instances};
    }

    void declare(OptionSet &options) override
    {
        options.text("instance", m_instance, "A name, a host name or an alias").namesInstance().isRequired =
            true;
    }

    int execute(const GlobalOptions &global) override
    {
        return tell(global, runs::readConsoleLog(deployedWithWarnings(global), m_instance));
    }

private:
    QString m_instance;
};

const RegisterCommand<ConsoleLogCommand> registerConsoleLog;

} // namespace
} // namespace csis::cli
