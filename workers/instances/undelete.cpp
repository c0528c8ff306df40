// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/undelete.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/base/names.h"
#include "core/config/impliedvalues.h"
#include "core/config/itemdeletion.h"
#include "core/lifecycle/moves.h"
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
    EntryRestorer(const LoadedTree &tree, model::ItemRef item) : m_tree(tree), m_item(std::move(item)) {}

    Result<void> withdrawRequest()
    {
        config::FileDraft &file = draft(config::settingsFileOf(m_tree.loaded(), u"removed"_s));
        Result<void> status = config::withdrawRequests(file, aws::resourceId(m_tree.meta, m_item));
        // The entry of an instance brings its implied home volume back.
        const bool impliesHomes =
            m_item.kind == aws::instancesKind && m_tree.configuration->defaultsVersion > 0;
        for (const yaml::Node &home :
             impliesHomes ? config::impliedHomes(file.root()) : QList<yaml::Node>()) {
            const model::ItemRef storage{aws::storagesKind, home.find(u"name").text()};
            if (status && !m_tree.configuration->item(storage) && lifecycle::isRecorded(m_tree.meta, storage))
                status = config::withdrawRequests(file, aws::resourceId(m_tree.meta, storage));
        }
        return status;
    }

    Result<void> declare()
    {
        if (const model::Item *entry = m_tree.configuration->item(m_item)) {
            config::FileDraft &file = draft(entry->file);
            if (entry->node.find(u"state").text() != "destroyed"_L1)
                return {};
            return file.take(yaml::setKey(file.source, file.root(), config::entryPath(file.root(), m_item),
                                          u"state"_s, m_tree.meta.storageState.value(m_item.name).state));
        }
        const QString lines = lastEntry();
        const yaml::Source source = fileForEntry(m_tree, m_item);
        config::FileDraft &file = draft(source.file);
        file.source = source;
        return file.take(yaml::appendItem(source, file.root(), {{m_item.kind}}, lines)).and_then([this] {
            return m_item.kind == aws::storagesKind ? restoreMounts() : Result<void>();
        });
    }

    QMap<QString, QByteArray> files() const
    {
        QMap<QString, QByteArray> edited;
        for (const auto &[path, file] : m_drafts) {
            if (file.source.bytes != file.before)
                edited.insert(path, file.source.bytes);
        }
        return edited;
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
        notes.append(tr("No commit has its entry, so it was rebuilt from meta-state, which lacks some "
                        "keys, such as `backup` and `schedule`. Add those that it had."));
        return operations::recordedEntry(m_tree.meta, m_item);
    }

    config::FileDraft &draft(const QString &file)
    {
        return m_drafts.try_emplace(file, file, m_tree.texts.value(file)).first->second;
    }

    Result<void> restoreMounts()
    {
        for (const model::Instance &instance : m_tree.configuration->instances) {
            const meta::LaunchParameters launch = m_tree.meta.launchParams.value(instance.name);
            const auto mount = std::ranges::find(launch.mounts, m_item.name, &meta::LaunchMount::storage);
            if (!launch.launched || mount == launch.mounts.end() || safeName(instance.home) == m_item.name)
                continue;
            config::FileDraft &file = draft(instance.file);
            const yaml::Path list = config::entryPath(file.root(), instance.ref())
                                    << yaml::PathStep{u"storages"_s};
            QString entry = operations::mountEntry(*mount);
            const qsizetype index =
                std::min<qsizetype>(mount - launch.mounts.begin(), instance.storages.size());
            const auto edits = yaml::at(file.root(), list).isMissing()
                                   ? yaml::insertAt(file.source, file.root(), list,
                                                    u"- "_s + entry.replace(u'\n', u"\n  "_s))
                                   : yaml::insertItem(file.source, file.root(), list, index, entry);
            if (Result<void> added = file.take(edits); !added)
                return added;
        }
        return {};
    }

    const LoadedTree &m_tree;
    model::ItemRef m_item;
    std::map<QString, config::FileDraft> m_drafts;
};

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
            return failure(u"undelete.refused"_s,
                           tr("The last volume of storage '%1' has no final snapshot. If `snapshot list %1` "
                              "shows another, pass it with --snapshot.")
                               .arg(name));
        });
}

// A final snapshot becomes the storage's archive, so that its entry needs no `snapshot_id`.
Result<operations::RecordChange> scheduleRestore(const LoadedTree &tree, const StorageSnapshot &source,
                                                 bool isChosen, const QString &run)
{
    const QString &name = source.storage;
    const model::Storage *entry = tree.configuration->storage(name);
    operations::EntryKeys keys = restoreKeys(source, entry ? *entry : model::Storage());
    meta::Resources resources(tree.meta);
    meta::ResourceRecord record = resources.find(aws::storagesKind, name);
    QMap<QString, meta::StorageRecord> states = tree.meta.storageState;
    operations::RecordChange change;
    if (meta::StorageRecord &state = states[name]; state.state == "active"_L1) {
        record.lost = record.id;
    } else if (const auto archive = finalSnapshotAmong({source}, record); !isChosen && archive.complete) {
        keys.removeFirst();
        record.snapshot = archive;
        state.history.append({state.state, u"archived"_s, run, state.generation, u"undelete"_s});
        state.state = u"archived"_s;
        change.files.insert(
            meta::file::storageState,
            meta::encodeStorageState(states, tree.meta.files.value(meta::file::storageState)));
    }
    if (record != resources.find(aws::storagesKind, name)) {
        resources.set(aws::storagesKind, name, record);
        change.files.insert(meta::file::resources, resources.encode());
    }
    change.lines = {
        tr("Storage '%1' is declared again. The next apply restores it from snapshot %2, taken at %3.")
            .arg(name, source.snapshot.id, source.snapshot.settings.value(u"started"_s))};
    return declareAgain(tree, name, keys).transform([&] { return change; });
}

CommandAnswer restoreVolume(const TreeOptions &options, const LoadedTree &tree, const QString &name,
                            const QString &snapshot)
{
    if (lifecycle::isRecorded(tree.meta, {aws::storagesKind, name})) {
        if (const Result<bool> isLost = isVolumeLost(tree, name); !isLost.value_or(false))
            return refusal(isLost ? tr("Storage '%1' exists. To get earlier data back beside it, use "
                                       "`snapshot list` and `snapshot restore`.")
                                        .arg(name)
                                  : isLost.error().message);
    }
    Result<StorageSnapshot> source =
        snapshot.isEmpty() ? snapshotToRestore(tree, name) : findSnapshot(tree, name, snapshot);
    EntryRestorer restorer(tree, {aws::storagesKind, name});
    const Result<void> withdrawn =
        source.and_then([&](const auto &) { return restorer.withdrawRequest(); }).and_then([&] {
            return saveIfValid(tree, restorer.files());
        });
    if (!withdrawn)
        return refusal(withdrawn.error().message);
    source->storage = name;
    return changeRecords(options, [&](const LoadedTree &now, const lifecycle::Occasion &occasion) {
        return scheduleRestore(now, *source, !snapshot.isEmpty(), occasion.run);
    });
}

} // namespace

CommandAnswer undeleteItem(const TreeOptions &options, const model::ItemRef &item, const QString &snapshot)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    if (snapshot.isEmpty() && lifecycle::isRecorded(tree->meta, item)) {
        EntryRestorer restorer(*tree, item);
        const Result<void> saved =
            restorer.declare().and_then([&] { return restorer.withdrawRequest(); }).and_then([&] {
                return saveIfValid(*tree, restorer.files());
            });
        if (!saved)
            return refusal(saved.error().message);
        QFile::remove(removedEntryFile(*tree, item));
        const QString done = meta::Resources(tree->meta).find(item.kind, item.name).retained
                                 ? tr("Restored '%1' in %2. The next apply imports its resource.")
                                 : tr("Restored '%1' in %2. Run `plan` to check that nothing changes.");
        if (const QStringList files = restorer.files().keys(); !files.isEmpty())
            return {0, restorer.notes << done.arg(item.name, files.join(u", "_s)), {}};
    }
    if (item.kind == aws::storagesKind)
        return restoreVolume(options, *tree, item.name, snapshot);
    return refusal(tr("No removal of instance '%1' is pending. If it was terminated, declare it again; "
                      "`snapshot list %1` shows the snapshots of its root volume.")
                       .arg(item.name));
}

} // namespace csis::runs
