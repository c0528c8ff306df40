// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/power.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/runconsole.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

/// What `start`, `stop` and `reboot` share.
class PowerCommand : public Command
{
public:
    void declare(OptionSet &options) override
    {
        options.list("instance", m_instances, "One or more names, host names or aliases").isRequired = true;
    }

protected:
    int change(const GlobalOptions &global, runs::PowerRequest::Action action, bool isApproved) const
    {
        QString shown;
        const auto progress = [&shown](const QString &line) {
            if (std::exchange(shown, line) != line)
                complain(line);
        };
        const auto approves = [isApproved](const QString &question) {
            return isApproved || confirm(question);
        };
        return tell(global, runs::changePower({treeOptions(global), action, m_instances, global.dryRun,
                                               approves, progress}));
    }

private:
    QStringList m_instances;
};

class StartCommand : public PowerCommand
{
public:
    CommandInfo info() const override
    {
        return {"start",
                "Start stopped instances",
                CommandGroup::Resources,
                DryRun::supported(tr("Only names the instance.")),
                {Globals::Project | Globals::Json},
                "start db"};
    }

    int execute(const GlobalOptions &global) override
    {
        return change(global, runs::PowerRequest::Action::Start, true);
    }
};

class StopCommand : public PowerCommand
{
public:
    CommandInfo info() const override
    {
        return {"stop",
                "Shut instances down and keep their volumes",
                CommandGroup::Resources,
                DryRun::supported(tr("Only names the instance.")),
                {Globals::Project | Globals::Json},
                "stop db web"};
    }

    void declare(OptionSet &options) override
    {
        PowerCommand::declare(options);
        options.flag("--yes", m_yes, "Stop without prompting");
    }

    int execute(const GlobalOptions &global) override
    {
        return change(global, runs::PowerRequest::Action::Stop, m_yes);
    }

private:
    bool m_yes = false;
};

class RebootCommand : public PowerCommand
{
public:
    CommandInfo info() const override
    {
        return {"reboot",
                "Restart instances, even if they do not answer",
                CommandGroup::Resources,
                DryRun::supported(tr("Only names the instance.")),
                {Globals::Project | Globals::Json},
                "reboot db"};
    }

    void declare(OptionSet &options) override
    {
        PowerCommand::declare(options);
        options.flag("--yes", m_yes, "Reboot without prompting");
    }

    int execute(const GlobalOptions &global) override
    {
        return change(global, runs::PowerRequest::Action::Reboot, m_yes);
    }

private:
    bool m_yes = false;
};

const RegisterCommand<RebootCommand> registerReboot;
const RegisterCommand<StartCommand> registerStart;
const RegisterCommand<StopCommand> registerStop;

} // namespace
} // namespace csis::cli
