// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/base/names.h"
#include "workers/instances/snapshots.h"
#include "workers/project/itemcommands.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class UndeleteCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"undelete",
                "Restore a destroyed EBS storage from its final snapshot",
                CommandGroup::Resources,
                DryRun::rejected(
                    tr("Omit it to only schedule the restore, and then run `plan` to see the effect.")),
                {Globals::Project | Globals::Json},
                "undelete storage results"};
    }

    void declare(OptionSet &options) override
    {
        options.text("kind", m_kind, "What to restore", OptionSet::Presence::Required, {u"storage"_s});
        options.text("name", m_name, "The name of the storage", OptionSet::Presence::Required);
        options.text("--snapshot", m_snapshot, "Restore this snapshot instead of the last final one");
    }

    int execute(const GlobalOptions &global) override
    {
        if (!m_snapshot.isEmpty())
            return tell(global,
                        runs::undeleteFromSnapshot(treeOptions(global), safeName(m_name), m_snapshot));
        return tell(global, runs::undeleteStorage(treeOptions(global), safeName(m_name)));
    }

private:
    QString m_kind;
    QString m_name;
    QString m_snapshot;
};

const RegisterCommand<UndeleteCommand> undeleteCommand;

} // namespace
} // namespace csis::cli
