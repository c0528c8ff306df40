// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/undelete.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/base/names.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class UndeleteCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"undelete",
                "Restore a removed entry, and a deleted volume from its snapshot",
                CommandGroup::Resources,
                DryRun::rejected(
                    tr("Omit it to only schedule the restore, and then run `plan` to see the effect.")),
                {Globals::Project | Globals::Json},
                "undelete storage results"};
    }

    void declare(OptionSet &options) override
    {
        options.text("kind", m_kind, "What to restore", OptionSet::Presence::Required,
                     {u"storage"_s, u"instance"_s});
        options.text("name", m_name, "Its name", OptionSet::Presence::Required);
        options.text("--snapshot", m_snapshot, "Restore this snapshot instead of the newest one");
    }

    int execute(const GlobalOptions &global) override
    {
        return tell(global,
                    runs::undeleteItem(treeOptions(global), {m_kind + u's', safeName(m_name)}, m_snapshot));
    }

private:
    QString m_kind;
    QString m_name;
    QString m_snapshot;
};

const RegisterCommand<UndeleteCommand> undeleteCommand;

} // namespace
} // namespace csis::cli
