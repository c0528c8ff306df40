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
                "move gpu --zone us-east-2b",
                Deployed::Requests};
    }

    void declare(OptionSet &options) override
    {
        options.text("instance", m_instance, "The instance's name", OptionSet::Presence::Required)
            .namesInstance();
        options.text("--zone", m_zone, "The new availability zone; the current one cancels a move");
        options.flag("--list-zones", m_lists, "Only list the zones that offer its instance type")
            .excludes("--zone");
        options.flag("--yes", m_yes, "Do not prompt");
    }

    QString validate(const GlobalOptions &) const override
    {
        return m_zone.isEmpty() && !m_lists ? tr("--zone is required. --list-zones shows the choices.")
                                            : QString();
    }

    int execute(const GlobalOptions &global) override
    {
        const auto approves = [this](const QString &question) { return m_yes || confirm(question); };
        const runs::CommandAnswer answer =
            runs::requestMove({deployedWithWarnings(global), m_instance, m_zone, approves, complain});
        if (!m_lists || !global.json || answer.exit != 0)
            return tell(global, answer);
        printJson(QJsonObject{{u"exit"_s, 0}, {u"choices"_s, QJsonArray::fromStringList(answer.out)}});
        return 0;
    }

private:
    QString m_instance;
    QString m_zone;
    bool m_yes = false;
    bool m_lists = false;
};

const RegisterCommand<MoveCommand> registerMove;

} // namespace
} // namespace csis::cli
