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
                "remove results scratch\nremove instance web --keep\nremove user member",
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
    runs::Removal m_removal;
};

const RegisterCommand<RemoveCommand> registerRemove;

} // namespace
} // namespace csis::cli
