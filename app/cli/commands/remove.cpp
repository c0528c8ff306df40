// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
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
        options.list("name", m_words,
                     "The names, after `storage`, `instance` or `user` if that is not clear");
        options.flag("--keep", m_removal.keep, "Leave the resource in AWS, and stop managing it");
        options.text("--id", m_removal.id, "Also delete this resource, if a blocked plan has named it")
            .excludes("--keep");
    }

    QString validate(const GlobalOptions &) const override
    {
        if (m_words.isEmpty())
            return tr("remove needs a name: `remove NAME`, `remove storage NAME`, `remove instance NAME` or "
                      "`remove user NAME`.");
        return names().size() > 1 && !m_removal.id.isEmpty() ? tr("--id needs exactly one name.") : QString();
    }

    int execute(const GlobalOptions &global) override
    {
        m_removal.names = names();
        if (m_removal.names != m_words)
            m_removal.kind = m_words.first() + u's';
        return tell(global, runs::removeResources(treeOptions(global), m_removal));
    }

private:
    QStringList names() const
    {
        const QStringList kinds{u"storage"_s, u"instance"_s, u"user"_s};
        return m_words.mid(m_words.size() > 1 && kinds.contains(m_words.first()) ? 1 : 0);
    }

    QStringList m_words;
    runs::Removal m_removal;
};

const RegisterCommand<RemoveCommand> registerRemove;

} // namespace
} // namespace csis::cli
