// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/model/itemname.h"
#include "workers/project/itemcommands.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class RenameCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"rename",
                "Rename a storage, an instance or a user and keep the data",
                CommandGroup::Resources,
                DryRun::rejected(tr("`explain KIND:NAME` lists the entries that refer to the name.")),
                {Globals::Project | Globals::Json},
                "rename results output\nrename user ann anna",
                Deployed::Records};
    }

    void declare(OptionSet &options) override
    {
        using enum OptionSet::Presence;
        options.kind("kind", m_kind, "storage, instance or user", {u"storage"_s, u"instance"_s, u"user"_s});
        options.text("old", m_old, "The current name", Required).namesItem(m_kinds);
        options.text("new", m_new, "The new name", Required);
    }

    int execute(const GlobalOptions &global) override
    {
        const runs::TreeOptions tree = deployedWithWarnings(global).options;
        if (const auto rejected =
                deployed(global).rejectOutdated({model::parseItemName(m_old, m_kinds).name}))
            return tell(global, *rejected);
        const auto rename = [&](const model::ItemRef &item) {
            return runs::renameResource(tree, item, m_new);
        };
        return tell(global,
                    runs::withItem(tree, {model::kindNamed(m_kind, m_kinds), m_old}, m_kinds, rename));
    }

private:
    const QStringList m_kinds{u"storages"_s, u"instances"_s, u"users"_s};
    QString m_kind;
    QString m_old;
    QString m_new;
};

const RegisterCommand<RenameCommand> renameCommand;

} // namespace
} // namespace csis::cli
