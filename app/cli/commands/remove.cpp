// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/base/names.h"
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
                "Remove a storage, an instance or a user",
                CommandGroup::Resources,
                DryRun::rejected(tr("Omit it to only edit the YAML, and then run `plan` to see the effect.")),
                {Globals::RootDir | Globals::Target | Globals::Json, Globals::Overlay | Globals::Undeclare},
                "remove results\nremove instance web --keep\nremove user member"};
    }

    void declare(OptionSet &options) override
    {
        options.list("name", m_words, "The name, after `storage`, `instance` or `user` if several have it");
        options.flag("--keep", m_removal.keep, "Leave the resource in AWS, and stop managing it");
        options.text("--id", m_removal.id, "Also delete this resource, if a blocked plan has named it")
            .excludes("--keep");
    }

    QString validate(const GlobalOptions &) const override
    {
        const bool hasKind =
            m_words.size() == 2 && (m_words.first() == "storage"_L1 || m_words.first() == "instance"_L1 ||
                                    m_words.first() == "user"_L1);
        return hasKind || m_words.size() == 1 ? QString()
                                              : tr("remove takes one name: `remove NAME`, `remove storage "
                                                   "NAME`, `remove instance NAME` or `remove user NAME`.");
    }

    int execute(const GlobalOptions &global) override
    {
        m_removal.item.name = safeName(m_words.last());
        if (m_words.size() == 2)
            m_removal.item.kind = m_words.first() + u's';
        return tell(global, runs::removeResource(treeOptions(global), m_removal));
    }

private:
    QStringList m_words;
    runs::Removal m_removal;
};

const RegisterCommand<RemoveCommand> registerRemove;

} // namespace
} // namespace csis::cli
