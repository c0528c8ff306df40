// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/undelete.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/model/itemname.h"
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
                "Restore a removed entry, and a deleted volume from its snapshot",
                CommandGroup::Resources,
                DryRun::rejected(
                    tr("Omit it to only schedule the restore, and then run `plan` to see the effect.")),
                {Globals::Project | Globals::Json},
                "undelete results",
                Deployed::Requests};
    }

    void declare(OptionSet &options) override
    {
        options.kind("kind", m_kind, "storage or instance", {u"storage"_s, u"instance"_s});
        options.text("name", m_name, "Its name", OptionSet::Presence::Required)
            .namesItem(m_kinds)
            .takes(Takes::Text); // it is no longer declared
        options.text("--snapshot", m_snapshot, "Restore this snapshot instead of the newest one");
    }

    int execute(const GlobalOptions &global) override
    {
        const runs::TreeOptions tree = deployedWithWarnings(global).options;
        if (const auto rejected =
                deployed(global).rejectOutdated({model::parseItemName(m_name, m_kinds).name}))
            return tell(global, *rejected);
        const auto undelete = [&](const model::ItemRef &item) {
            return runs::undeleteItem(tree, item, m_snapshot);
        };
        return tell(global,
                    runs::withItem(tree, {model::kindNamed(m_kind, m_kinds), m_name}, m_kinds, undelete));
    }

private:
    const QStringList m_kinds{u"storages"_s, u"instances"_s};
    QString m_kind;
    QString m_name;
    QString m_snapshot;
};

const RegisterCommand<UndeleteCommand> undeleteCommand;

} // namespace
} // namespace csis::cli
