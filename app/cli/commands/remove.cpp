// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "core/lifecycle/removals.h"
#include "core/meta/applied.h"
#include "core/model/itemname.h"
#include "workers/files/system.h"
#include "workers/instances/statequery.h"
#include "workers/project/itemcommands.h"
#include "workers/project/keysources.h"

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
                DryRun::supported(tr("Shows which users would be removed, and edits nothing. It is rejected "
                                     "for a storage or an instance.")),
                {Globals::RootDir | Globals::Target | Globals::Json, Globals::Overlay | Globals::Undeclare},
                "remove results scratch\nremove instance web --keep\nremove user member\nremove user --from "
                "class.csv",
                Deployed::Records};
    }

    void declare(OptionSet &options) override
    {
        options.list("name", m_words, "The names, after `storage`, `instance` or `user` if that is not clear")
            .namesItem(m_kinds)
            .prefersKind = true;
        options.flag("--keep", m_removal.keep, "Leave the resource in AWS, and stop managing it");
        options.text("--id", m_removal.id, "Also delete this resource, if a blocked plan has named it")
            .excludes("--keep");
        options
            .text("--from", m_listFile,
                  "Remove the users in this list, except administrators; - reads standard input")
            .takesFile()
            .excludes("--keep")
            .excludes("--id");
        options.list("--column", m_columns, "ROLE=COLUMN chooses a column of the list, as in `add user`")
            .needs("--from");
    }

    QString validate(const GlobalOptions &) const override
    {
        if (m_listFile.isEmpty() && !m_listFile.isNull())
            return tr("--from needs a file.");
        if (const auto choices = people::ListColumns::parseChoices(m_columns); !choices)
            return u"--column: "_s + choices.error().message;
        if (m_words.isEmpty() && m_listFile.isEmpty())
            return tr("remove needs a name: `remove NAME`, `remove storage NAME`, `remove instance NAME` or "
                      "`remove user NAME`.");
        return m_words.size() > 1 && !m_removal.id.isEmpty() ? tr("--id needs exactly one name.") : QString();
    }

    int execute(const GlobalOptions &global) override
    {
        m_removal.isDryRun = global.dryRun;
        if (!m_listFile.isEmpty()) {
            const Result<QString> text = runs::readListFile(m_listFile);
            if (!text)
                return tell(global, runs::refusal(text.error()));
            m_removal.list = people::readUserListAs(*text, *people::ListColumns::parseChoices(m_columns));
            // The parser takes a kind that no name follows for a name.
            if (m_words.size() == 1 && model::kindNamed(m_words.first(), m_kinds) == "users"_L1)
                m_words.clear();
        }
        for (const QString &word : std::as_const(m_words))
            m_removal.items.append(model::parseItemName(word, m_kinds));
        const runs::DeployedProject &project = deployedWithWarnings(global);
        for (const model::ItemRef &item : std::as_const(m_removal.items)) {
            if (const auto rejected = project.rejectOutdated({item.name}))
                return tell(global, *rejected);
        }
        runs::CommandAnswer answer = runs::removeResources(project.options, m_removal);
        if (answer.exit == 0 && !project.failure())
            answer.out += unrecordedLaunches(project.tree(), project.options);
        return tell(global, answer);
    }

private:
    // A launch that was interrupted during its request is in no state, so no apply would delete it.
    QStringList unrecordedLaunches(const runs::LoadedTree &before, const runs::TreeOptions &options) const
    {
        const bool wasAttempted = std::ranges::any_of(m_removal.items, [&](const model::ItemRef &item) {
            return before.meta.launchParams.contains(item.name) &&
                   !lifecycle::isDeployed(before.meta, {u"instances"_s, item.name});
        });
        if (!wasAttempted || meta::appliedRoots(before.meta).isEmpty())
            return {};
        QStringList lines;
        const Result<runs::LoadedTree> after = runs::loadTree(options, files::SystemClock().now());
        for (const operations::Untracked &one :
             after.and_then(runs::askUnrecorded).value_or(QList<operations::Untracked>()))
            lines.append(operations::describeUnrecorded(*after->configuration, one));
        return lines;
    }

    const QStringList m_kinds{u"storages"_s, u"instances"_s, u"users"_s};
    QStringList m_words;
    QString m_listFile;
    QStringList m_columns;
    runs::Removal m_removal;
};

const RegisterCommand<RemoveCommand> registerRemove;

} // namespace
} // namespace csis::cli
