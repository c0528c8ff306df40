// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/model/itemname.h"
#include "workers/project/itemcommands.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class RemoveCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"remove",
                "Remove storages, instances or users",
                CommandGroup::Resources,
                DryRun::rejected(tr("Omit it to only edit the YAML, and then run `plan` to see the effect.")),
                {Globals::RootDir | Globals::Target | Globals::Json, Globals::Overlay | Globals::Undeclare},
                "remove results scratch\nremove instance web --keep\nremove user member"};
    }

    void declare(OptionSet &options) override
    {
        options.list("name", m_words, "The names, after `storage`, `instance` or `user` if that is not clear")
            .namesItem(m_kinds)
            .prefersKind = true;
        options.flag("--keep", m_removal.keep, "Leave the resource in AWS, and stop managing it");
        options.text("--id", m_removal.id, "Also delete this resource, if a blocked plan has named it")
            .excludes("--keep");
    }

    QString validate(const GlobalOptions &) const override
    {
        if (m_words.isEmpty())
            return tr("remove needs a name: `remove NAME`, `remove storage NAME`, `remove instance NAME` or "
                      "`remove user NAME`.");
        return m_words.size() > 1 && !m_removal.id.isEmpty() ? tr("--id needs exactly one name.") : QString();
    }

    int execute(const GlobalOptions &global) override
    {
        for (const QString &word : std::as_const(m_words))
            m_removal.items.append(model::parseItemName(word, m_kinds));
        return tell(global, runs::removeResources(treeOptions(global), m_removal));
    }

private:
    const QStringList m_kinds{u"storages"_s, u"instances"_s, u"users"_s};
    QStringList m_words;
    runs::Removal m_removal;
};

const RegisterCommand<RemoveCommand> registerRemove;

} // namespace
} // namespace csis::cli
