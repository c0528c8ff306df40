// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/undelete.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/config/impliedvalues.h"
#include "core/config/itemdeletion.h"
#include "core/lifecycle/moves.h"
#include "core/model/instancekeys.h"
#include "core/model/singlefile.h"
#include "core/operations/recordedentry.h"
#include "workers/files/system.h"
#include "workers/instances/snapshots.h"
#include "workers/project/projectedits.h"
#include "workers/project/removedentries.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"
#include "workers/team/gitlineofwork.h"

#include <map>
#include <QFile>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

/// Edits the YAML files so that they declare a resource again.
class EntryRestorer
{
public:
    EntryRestorer(const LoadedTree &tree, model::ItemRef item)
        : m_tree(tree), m_item(std::move(item)), m_edit(tree.loaded(), tree.texts)
    {
    }

    /// Returns the files that it has changed. They are put back if `then` fails.
    Result<QStringList> restore(const std::function<Result<void>()> &then = {})
    {
        declare();
        config::withdrawRequests(m_edit, aws::resourceId(m_tree.meta, m_item));
        // The entry of an instance brings its implied home volume back.
        const bool impliesHomes = m_item.kind == aws::instancesKind && m_tree.configuration->isSingleFile;
        for (const yaml::Node &home :
             impliesHomes ? config::impliedHomes(m_edit.at({model::singleFile})) : QList<yaml::Node>()) {
            const model::ItemRef storage{aws::storagesKind, home.find(u"name").text()};
            if (!m_tree.configuration->item(storage) && lifecycle::isRecorded(m_tree.meta, storage))
                config::withdrawRequests(m_edit, aws::resourceId(m_tree.meta, storage));
        }
        return saveEdit(m_tree, m_edit, then).transform([this] {
            QFile::remove(removedEntryFile(m_tree, m_item));
            return m_edit.files()->keys();
        });
    }

    QStringList notes;

private:
    QString lastEntry()
    {
        QString lines;
        if (aws::requestFor(*m_tree.configuration, m_item.kind, aws::resourceId(m_tree.meta, m_item)))
            lines = QString::fromUtf8(contentsOf(removedEntryFile(m_tree, m_item)));
        if (!lines.isEmpty())
            return lines;
        lines = GitLineOfWork({m_tree.configuration->root}, m_tree.texts, {u"--all"_s, u"--reflog"_s})
                    .lastEntryOf(m_item);
        if (!lines.isEmpty()) {
            notes.append(tr("Its entry was taken from the newest commit that has it."));
            return lines;
        }
        notes.append(tr("No commit has its entry, so it was rebuilt from meta-state. Check it: that lacks "
                        "comments, and settings that were never recorded."));
        return operations::recordedEntry(*m_tree.configuration, m_tree.meta, m_item,
                                         m_tree.configuration->isSingleFile ? m_edit.at({model::singleFile})
                                                                            : yaml::Node());
    }

    void declare()
    {
        if (const model::Item *entry = m_tree.configuration->item(m_item)) {
            if (entry->node.find(u"state").text() == "destroyed"_L1)
                m_edit.set(m_edit.entry(m_item) / u"state",
                           m_tree.meta.storageState.value(m_item.name).state);
            return;
        }
        m_edit.append(listForEntry(m_tree, m_item), lastEntry());
        for (const model::Instance &instance : m_tree.configuration->instances) {
            const meta::LaunchParameters launch = m_tree.meta.launchParams.value(instance.name);
            const auto mount = std::ranges::find(launch.mounts, m_item.name, &meta::LaunchMount::storage);
            // `home` says what is mounted there, even if that is `none`.
            if (m_item.kind == aws::storagesKind && launch.launched && mount != launch.mounts.end() &&
                !std::ranges::contains(instance.storages, m_item.name, &model::StorageMapping::storage) &&
                (mount->mountPoint != model::homeMountPoint || instance.home.isEmpty()))
                m_edit.append(m_edit.entry(instance.ref()) / u"storages", operations::mountEntry(*mount),
                              mount - launch.mounts.begin());
        }
    }

    const LoadedTree &m_tree;
    model::ItemRef m_item;
    config::ProjectEdit m_edit;
};

// What refers to a missing entry keeps the project from loading until that is restored.
bool lacksOnlyEntries(const LoadedTree &tree)
{
    return tree.configuration && std::ranges::all_of(tree.diagnostics, [](const Diagnostic &problem) {
               return problem.severity != Severity::Error || problem.id == "reference.unresolved"_L1;
           });
}

Result<StorageSnapshot> snapshotToRestore(const LoadedTree &tree, const QString &name)
{
    const meta::ResourceRecord record = meta::Resources(tree.meta).find(aws::storagesKind, name);
    return listSnapshots(tree, name)
        .and_then([&](const QList<StorageSnapshot> &all) -> Result<StorageSnapshot> {
            for (const StorageSnapshot &one : all) {
                if (one.snapshot.state == "completed"_L1 &&
                    one.snapshot.settings.value(u"volume"_s) == record.id)
                    return one;
            }
            return failure(
                u"undelete.refused"_s,
                tr("The last volume of storage %1 has no final snapshot. Name another of its snapshots.")
                        .arg(name) +
                    byReader(u' ' + tr("If `%1` shows one, pass it with --snapshot.")
                                        .arg(mention(Remedies::listSnapshots(name)))));
        });
}

// A final snapshot becomes the storage's archive, so that its entry needs no `snapshot_id`.
Result<operations::RecordChange> scheduleRestore(const LoadedTree &tree, const StorageSnapshot &source,
                                                 bool isChosen, const QString &run)
{
    const QString &name = source.storage;
    const model::Storage *entry = tree.configuration->storage(name);
    if (!entry)
        return failure(u"undelete.refused"_s, tr("Storage '%1' is not declared.").arg(name));
    operations::EntryKeys keys = restoreKeys(source, *entry);
    if (entry->state != "active"_L1)
        keys.append({u"state"_s, u"active"_s});
    meta::Resources resources(tree.meta);
    meta::ResourceRecord record = resources.find(aws::storagesKind, name);
    operations::RecordChange change;
    if (tree.meta.storageState.value(name).state == "active"_L1) {
        record.lost = record.id;
    } else if (const auto archive = finalSnapshotAmong({source}, record); !isChosen && archive.complete) {
        keys.removeFirst();
        record.snapshot = archive;
        change.files.insert(meta::file::storageState, withArchives(tree.meta, {name}, run));
    }
    if (record != resources.find(aws::storagesKind, name)) {
        resources.set(aws::storagesKind, name, record);
        change.files.insert(meta::file::resources, resources.encode());
    }
    change.lines = {
        tr("Storage '%1' is declared again. The next apply restores it from snapshot %2, taken at %3.")
            .arg(name, source.snapshot.id, source.snapshot.settings.value(u"started"_s))};
    return setStorageKeys(tree, *entry, keys).transform([&] { return change; });
}

CommandAnswer restoreVolume(const TreeOptions &options, const LoadedTree &tree, const QString &name,
                            const QString &snapshot)
{
    if (lifecycle::isRecorded(tree.meta, {aws::storagesKind, name})) {
        if (const Result<bool> isLost = isVolumeLost(tree, name); !isLost.value_or(false))
            return refusal(isLost ? offering({tr("Storage %1 exists. To get earlier data back, roll it back "
                                                 "or restore a snapshot.")
                                                  .arg(name),
                                              {Remedies::listSnapshots(), Remedies::rollBack(),
                                               Remedies::restoreSnapshot(u"ID"_s)}})
                                  : isLost.error().message,
                           isLost ? Advice() : adviceOf(isLost.error()));
    }
    Result<StorageSnapshot> source =
        snapshot.isEmpty() ? snapshotToRestore(tree, name) : findSnapshot(tree, name, snapshot);
    if (!source)
        return refusal(source.error());
    source->storage = name;
    CommandAnswer answer;
    // With its entry but no scheduled restore, the next apply would create the volume empty.
    EntryRestorer restorer(tree, {aws::storagesKind, name});
    const Result<QStringList> restored = restorer.restore([&]() -> Result<void> {
        answer = changeRecords(options, [&](const LoadedTree &now, const lifecycle::Occasion &occasion) {
            return scheduleRestore(now, *source, !snapshot.isEmpty(), occasion.run);
        });
        if (answer.exit != 0)
            return failure(u"undelete.refused"_s, answer.err.join(u'\n'));
        return {};
    });
    if (!restored)
        return refusal(restored.error());
    answer.out = restorer.notes + answer.out;
    return answer;
}

} // namespace

QByteArray withArchives(const meta::MetaState &meta, const QStringList &storages, const QString &run)
{
    QMap<QString, meta::StorageRecord> states = meta.storageState;
    for (const QString &name : storages) {
        meta::StorageRecord &state = states[name];
        state.history.append({state.state, u"archived"_s, run, state.generation, u"undelete"_s});
        state.state = u"archived"_s;
    }
    return meta::encodeStorageState(states, meta.files.value(meta::file::storageState));
}

CommandAnswer undeleteItem(const TreeOptions &options, const model::ItemRef &item, const QString &snapshot)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    const bool restoresEntry = tree && snapshot.isEmpty() && lifecycle::isRecorded(tree->meta, item);
    if (const auto failed = loadFailure(tree); failed && !(restoresEntry && lacksOnlyEntries(*tree)))
        return *failed;
    if (restoresEntry) {
        EntryRestorer restorer(*tree, item);
        const Result<QStringList> saved = restorer.restore();
        if (!saved)
            return refusal(saved.error());
        const QString files = saved->join(u", "_s);
        const QString done =
            meta::Resources(tree->meta).find(item.kind, item.name).retained
                ? tr("Restored '%1' in %2. The next apply imports its resource.").arg(item.name, files)
                : tr("Restored '%1' in %2. Run `%3` to check that nothing changes.")
                      .arg(item.name, files, mention(Remedies::plan()));
        if (!saved->isEmpty())
            return {0, restorer.notes << done, {}};
    }
    if (item.kind == aws::storagesKind)
        return restoreVolume(options, *tree, item.name, snapshot);
    return refusal(tr("No removal of instance '%1' is pending. If it was terminated, declare it again; "
                      "`%2` shows the snapshots of its root volume.")
                       .arg(item.name, mention(Remedies::listSnapshots(item.name))),
                   {}, u"name"_s);
}

} // namespace csis::runs
