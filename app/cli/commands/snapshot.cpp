// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/runconsole.h"
#include "app/cli/table.h"
#include "core/base/names.h"
#include "core/model/itemname.h"
#include "workers/files/system.h"
#include "workers/instances/snapshots.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

class SnapshotCommand : public Command
{
public:
    CommandInfo info() const override
    {
        constexpr Globals globals{Globals::Project | Globals::Json};
        return {
            "snapshot",
            "Take, list, restore and delete snapshots of EBS volumes",
            CommandGroup::Resources,
            {{"create", "Take a snapshot of a storage",
              DryRun::rejected(tr("`snapshot list` shows the existing snapshots.")), globals,
              Deployed::Records},
             {"delete", "Delete snapshots",
              DryRun::rejected(tr("`snapshot list` shows the existing snapshots.")), globals,
              Deployed::Records},
             {"list", "List the snapshots of a storage or an instance, or of all", DryRun::readOnly(),
              globals, Deployed::Records},
             {"restore", "Restore a snapshot as a new storage, or in place",
              DryRun::rejected(tr("Omit it to only edit the YAML, and then run `plan` to see the effect.")),
              globals, Deployed::Requests}},
            "snapshot create results\nsnapshot list\nsnapshot restore snap-0123456789abcdef0 --as "
            "results-monday"};
    }

    void declare(OptionSet &options) override
    {
        options
            .list("name", m_names,
                  "The storage, or several for create; for restore and delete, the snapshot's ID")
            .namesItem(m_kinds);
        options.flag("--yes", m_yes, "Delete without prompting").onlyFor({"delete"});
        options.text("--as", m_newName, "The name of the new storage").onlyFor({"restore"});
        options
            .flag("--in-place", m_isInPlace,
                  "Replace the volume of its storage, after a snapshot of that volume")
            .onlyFor({"restore"});
    }

    QString validate(const GlobalOptions &) const override
    {
        if (action() == "delete"_L1)
            return m_names.isEmpty() ? tr("snapshot delete needs the ID of a snapshot.") : QString();
        if (action() != "create"_L1 && m_names.size() > 1)
            return tr("%1 takes one name.").arg(fullName());
        if (action() == "create"_L1 && m_names.value(0).isEmpty())
            return tr("snapshot create needs the name of a storage.");
        if (action() == "restore"_L1 && (m_names.value(0).isEmpty() || m_newName.isEmpty() != m_isInPlace))
            return tr("snapshot restore needs a snapshot ID, and either --as NAME or --in-place.");
        return {};
    }

    int execute(const GlobalOptions &global) override
    {
        if (action() == "create"_L1)
            return tell(global, create(global));
        if (action() == "restore"_L1 && m_isInPlace)
            return tell(global,
                        runs::restoreSnapshotInPlace(deployedWithWarnings(global).options, m_names.value(0)));
        if (action() == "restore"_L1)
            return tell(global, runs::restoreSnapshot(deployedWithWarnings(global).options, m_names.value(0),
                                                      m_newName));
        if (action() == "delete"_L1) {
            m_names.removeDuplicates();
            return tell(global, runs::deleteSnapshots(
                                    deployedWithWarnings(global).options, m_names,
                                    [this](const QString &question) { return m_yes || confirm(question); }));
        }
        return list(global);
    }

private:
    runs::CommandAnswer create(const GlobalOptions &global)
    {
        QStringList storages;
        for (const QString &name : m_names)
            storages.append(safeName(model::parseItemName(name, {u"storages"_s}).name));
        storages.removeDuplicates();
        QList<std::expected<runs::AwaitSnapshot, runs::CommandAnswer>> started;
        for (const QString &storage : std::as_const(storages))
            started.append(runs::createSnapshot(deployedWithWarnings(global).options, storage, complain));
        runs::CommandAnswer all;
        for (const QString &storage : std::as_const(storages)) {
            const auto snapshot = started.takeFirst();
            const runs::CommandAnswer one = snapshot ? (*snapshot)() : snapshot.error();
            all.exit = std::max(all.exit, one.exit);
            all.out += one.out;
            for (const QString &line : one.err)
                all.err.append(storages.size() == 1 ? line : storage + u": "_s + line);
        }
        return all;
    }

    int list(const GlobalOptions &global)
    {
        const auto tree = runs::loadTree(deployedWithWarnings(global).options, files::SystemClock().now());
        if (const auto failed = runs::loadFailure(tree))
            return tell(global, *failed);
        const model::ItemRef item = model::parseItemName(m_names.value(0), m_kinds);
        auto found = runs::listSnapshots(*tree, safeName(item.name));
        if (!found)
            return tell(global, runs::refusal(found.error().message));
        if (!item.kind.isEmpty())
            found->removeIf(
                [&](const auto &one) { return one.instance.isEmpty() == (item.kind == "instances"_L1); });
        QList<QStringList> rows{{u"STORAGE"_s, u"ID"_s, u"STARTED"_s, u"STATE"_s, u"GIB"_s, u"VOLUME"_s,
                                 u"NAME"_s, u"EXPIRES"_s}};
        QJsonArray entries;
        for (const auto &[storage, snapshot, instance, builder] : *found) {
            const QString started = snapshot.settings.value(u"started"_s);
            const QString volume = snapshot.settings.value(u"volume"_s);
            const QString name = snapshot.tags.value(u"Name"_s);
            const QString expires = snapshot.tags.value(u"aws:dlm:expirationTime"_s);
            rows.append({instance.isEmpty() ? storage : tr("%1 (root)").arg(instance), snapshot.id, started,
                         snapshot.state, QString::number(snapshot.size), volume, name, expires});
            entries.append(QJsonObject{{u"storage"_s, storage},
                                       {u"instance"_s, instance},
                                       {u"id"_s, snapshot.id},
                                       {u"started"_s, started},
                                       {u"state"_s, snapshot.state},
                                       {u"size"_s, snapshot.size},
                                       {u"volume"_s, volume},
                                       {u"name"_s, name},
                                       {u"expires"_s, expires}});
        }
        if (!global.json)
            return tell(
                global,
                {0, found->isEmpty() ? QStringList{tr("There are no snapshots.")} : tableLines(rows), {}});
        printJson(QJsonObject{{u"exit"_s, 0}, {u"snapshots"_s, entries}});
        return 0;
    }

    const QStringList m_kinds{u"storages"_s, u"instances"_s};
    QStringList m_names;
    QString m_newName;
    bool m_isInPlace = false;
    bool m_yes = false;
};

const RegisterCommand<SnapshotCommand> registerSnapshot;

} // namespace
} // namespace csis::cli
