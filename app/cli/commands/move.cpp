// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/runconsole.h"
#include "workers/instances/zonemove.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class MoveCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"move",
                "Take an instance and its volumes to another zone at the next apply",
                CommandGroup::Resources,
                DryRun::rejected(tr("It asks before it stops the instance, and `plan` then shows the rest.")),
                {Globals::Project | Globals::Json},
                "move gpu --zone us-east-2b"};
    }

    void declare(OptionSet &options) override
    {
        options.text("instance", m_instance, "The instance's name", OptionSet::Presence::Required)
            .namesInstance();
        options.text("--zone", m_zone, "The new availability zone; the current one cancels a move",
                     OptionSet::Presence::Required);
        options.flag("--yes", m_yes, "Do not prompt");
    }

    int execute(const GlobalOptions &global) override
    {
        const auto approves = [this](const QString &question) { return m_yes || confirm(question); };
        return tell(global, runs::requestMove({treeOptions(global), m_instance, m_zone, approves,
                                               [](const QString &line) { complain(line); }}));
    }

private:
    QString m_instance;
    QString m_zone;
    bool m_yes = false;
};

const RegisterCommand<MoveCommand> registerMove;

} // namespace
} // namespace csis::cli
