// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/power.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/runconsole.h"
#include "core/model/instancekeys.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

/// What `start`, `stop` and `reboot` share.
class PowerCommand : public Command
{
public:
    explicit PowerCommand(runs::PowerRequest::Action action) : m_action(action) {}

    void declare(OptionSet &options) override
    {
        options.list("instance", m_instances, "One or more names, host names or aliases")
            .namesInstance()
            .isRequired = true;
        if (m_action != runs::PowerRequest::Action::Start)
            options.flag("--yes", m_yes, "Do not prompt");
        else
            options.text("--wait", m_wait,
                         "Keep trying for this long, such as 30m, while AWS has no capacity");
    }

    int execute(const GlobalOptions &global) override
    {
        const std::chrono::minutes wait(model::minutesOf(m_wait));
        if (!m_wait.isEmpty() && wait.count() <= 0)
            return tell(global,
                        {2, {}, {tr("--wait takes a time such as 30m or 2h, not '%1'.").arg(m_wait)}});
        QString shown;
        const auto progress = [&shown](const QString &line) {
            if (std::exchange(shown, line) != line)
                complain(line);
        };
        const auto approves = [](const QString &question) { return confirm(question); };
        return tell(global,
                    runs::changePower(deployedWithWarnings(global), {m_action, m_instances, global.dryRun,
                                                                     approves, progress, wait, m_yes}));
    }

private:
    runs::PowerRequest::Action m_action;
    QStringList m_instances;
    QString m_wait;
    bool m_yes = false;
};

class StartCommand : public PowerCommand
{
public:
    StartCommand() : PowerCommand(runs::PowerRequest::Action::Start) {}

    CommandInfo info() const override
    {
        return {"start",
                "Start stopped instances",
                CommandGroup::Resources,
                DryRun::supported(tr("Only names the instance.")),
                {Globals::Project | Globals::Json},
                "start db",
                Deployed::Instances};
    }
};

class StopCommand : public PowerCommand
{
public:
    StopCommand() : PowerCommand(runs::PowerRequest::Action::Stop) {}

    CommandInfo info() const override
    {
        return {"stop",
                "Shut instances down and keep their volumes",
                CommandGroup::Resources,
                DryRun::supported(tr("Only names the instance.")),
                {Globals::Project | Globals::Json},
                "stop db web",
                Deployed::Instances};
    }
};

class RebootCommand : public PowerCommand
{
public:
    RebootCommand() : PowerCommand(runs::PowerRequest::Action::Reboot) {}

    CommandInfo info() const override
    {
        return {"reboot",
                "Restart instances, even if they do not answer",
                CommandGroup::Resources,
                DryRun::supported(tr("Only names the instance.")),
                {Globals::Project | Globals::Json},
                "reboot db",
                Deployed::Instances};
    }
};

const RegisterCommand<RebootCommand> registerReboot;
const RegisterCommand<StartCommand> registerStart;
const RegisterCommand<StopCommand> registerStop;

} // namespace
} // namespace csis::cli
