// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/moves.h"

#include "core/aws/addresses.h"
#include "core/aws/storageviews.h"
#include "core/meta/resources.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

template<typename T> void renameKey(QMap<QString, T> &map, const Move &move)
{
    if (map.contains(move.from))
        map.insert(move.to, map.take(move.from));
}

QStringList namesAfter(QStringList earlier, const Move &move)
{
    earlier.append(move.from);
    earlier.removeAll(move.to);
    earlier.removeDuplicates();
    return earlier;
}

void moveResource(meta::Resources &resources, const Move &move)
{
    if (resources.find(move.kind, move.to).movedFrom.contains(move.from))
        return; // an interrupted run got this far
    meta::ResourceRecord record = resources.find(move.kind, move.from);
    record.movedFrom = namesAfter(record.movedFrom, move);
    if (record.createdAs.isEmpty())
        record.createdAs = move.from;
    resources.remove(move.kind, move.from);
    resources.set(move.kind, move.to, record);
}

void moveMounts(meta::MetaState &meta, meta::Resources &resources, const Move &move)
{
    for (auto launch = meta.launchParams.begin(); launch != meta.launchParams.end(); ++launch) {
        const auto mount = std::ranges::find(launch->mounts, move.from, &meta::LaunchMount::storage);
        if (mount == launch->mounts.end())
            continue;
        mount->storage = move.to;
        // The raw entry carries the encrypted values of the mount, and is matched by name.
        yaml::Record::List raw = launch->raw[u"mounts"_s].list();
        for (yaml::Record &entry : raw) {
            if (entry[u"storage"_s].text() == move.from)
                entry.set(u"storage"_s, move.to);
        }
        launch->raw.set(u"mounts"_s, raw);
        meta::ResourceRecord instance = resources.find(aws::instancesKind, launch.key());
        if (!launch->launched || (mount->type != "ebs"_L1 && instance.contents.instance.isEmpty()))
            continue;
        renameKey(instance.contents.fileSystems, move);
        renameKey(instance.contents.report.disks, move);
        if (mount->type == "ebs"_L1) {
            renameKey(instance.movedMounts, move);
            instance.movedMounts[move.to] = namesAfter(instance.movedMounts.value(move.to), move);
        }
        resources.set(aws::instancesKind, launch.key(), instance);
    }
}

void moveStorage(meta::MetaState &meta, meta::Resources &resources, const Move &move)
{
    renameKey(meta.storageState, move);
    meta::StorageRecord &storage = meta.storageState[move.to];
    if (storage.state == "archived"_L1 && !storage.facts.contains(u"archive"_s))
        storage.facts.insert(u"archive"_s, aws::archiveName(aws::leftView(move.from, storage)));
    moveMounts(meta, resources, move);
}

void moveInstance(meta::MetaState &meta, const Move &move)
{
    if (meta.launchParams.contains(move.from))
        meta.pins.instances.remove(move.to); // a blocked run may have pinned the new name to another image
    renameKey(meta.launchParams, move);
    renameKey(meta.instanceState, move);
    renameKey(meta.pins.instances, move);
    renameKey(meta.pins.pendingReplacements, move);
    renameKey(meta.pins.replacementIds, move);
    const auto file = meta.files.find(QString(meta::file::verifications));
    if (file == meta.files.end())
        return;
    yaml::Record::List verifications = (*file)[u"verifications"_s].list();
    for (yaml::Record &entry : verifications) {
        if (entry[u"instance"_s].text() == move.from)
            entry.set(u"instance"_s, move.to);
    }
    file->set(u"verifications"_s, verifications);
}

// resources.yaml notes the move and comes first. The files that isRecorded() reads come last.
QList<std::pair<QString, QByteArray>> filesWithNames(const meta::MetaState &meta)
{
    using namespace meta::file;
    return {{resources, yaml::writeRecord(meta.files.value(resources))},
            {verifications, yaml::writeRecord(meta.files.value(verifications))},
            {instanceState, meta::encodeInstanceState(meta.instanceState, meta.files.value(instanceState))},
            {launchParams, meta::encodeLaunchParams(meta.launchParams, meta.files.value(launchParams))},
            {pins, meta::encodePins(meta.pins)},
            {storageState, meta::encodeStorageState(meta.storageState, meta.files.value(storageState))}};
}

QList<std::pair<QString, QByteArray>> changedFiles(const meta::MetaState &before,
                                                   const meta::MetaState &after)
{
    const auto unchanged = filesWithNames(before);
    auto files = filesWithNames(after);
    files.removeIf([&](const auto &file) { return unchanged.contains(file); });
    return files;
}

template<typename T>
void findMoves(const config::Configuration &configuration, const meta::MetaState &meta, const QString &kind,
               const QList<T> &items, QStringList orphans, QList<Move> &moves)
{
    orphans.removeIf([&](const QString &name) {
        return isDeclared(configuration, {kind, name}) || !isRecorded(meta, {kind, name});
    });
    if (orphans.isEmpty())
        return;
    const meta::Resources resources(meta);
    QSet<QString> unclaimed(orphans.begin(), orphans.end());
    QHash<QString, QStringList> undone;
    for (const QString &orphan : std::as_const(orphans)) {
        for (const QString &earlier : resources.find(kind, orphan).movedFrom)
            undone[earlier].append(orphan);
    }
    for (const T &item : items) {
        const bool exists = kind == aws::storagesKind ? isRecorded(meta, item.ref())
                                                      : meta.launchParams.value(item.name).launched;
        QStringList candidates = resources.find(kind, item.name).movedFrom;
        if (!exists)
            candidates += item.movedFrom + item.aliases + undone.value(item.name);
        for (const QString &candidate : std::as_const(candidates)) {
            if (unclaimed.remove(safeName(candidate))) {
                moves.append({kind, safeName(candidate), item.name});
                break;
            }
        }
    }
}

} // namespace

meta::MetaState afterMoves(meta::MetaState meta, const QList<Move> &moves)
{
    if (moves.isEmpty())
        return meta;
    meta::Resources resources(meta);
    for (const Move &move : moves) {
        moveResource(resources, move);
        if (move.kind == aws::storagesKind)
            moveStorage(meta, resources, move);
        else
            moveInstance(meta, move);
    }
    meta.files.insert(QString(meta::file::resources), resources.record());
    return meta;
}

bool isRecorded(const meta::MetaState &meta, const model::ItemRef &item)
{
    if (item.kind == aws::instancesKind)
        return meta.pins.instances.contains(item.name) || meta.launchParams.value(item.name).launched ||
               meta::Resources(meta).find(item.kind, item.name).isUnfinished;
    const auto record = meta.storageState.constFind(item.name);
    return record != meta.storageState.constEnd() && record->state != "destroyed"_L1;
}

bool isDeclared(const config::Configuration &configuration, const model::ItemRef &item)
{
    const model::Item *declared = configuration.item(item);
    return declared && declared->name == item.name;
}

QList<Move> declaredMoves(const config::Configuration &configuration, const meta::MetaState &meta)
{
    QList<Move> moves;
    findMoves(configuration, meta, aws::instancesKind, configuration.instances,
              meta.launchParams.keys() + meta.pins.instances.keys(), moves);
    findMoves(configuration, meta, aws::storagesKind, configuration.storages, meta.storageState.keys(),
              moves);
    return moves;
}

QList<std::pair<QString, QByteArray>> movedFiles(const meta::MetaState &meta, const QList<Move> &moves)
{
    if (moves.isEmpty())
        return {};
    return changedFiles(meta, afterMoves(meta, moves));
}

QList<std::pair<QString, QByteArray>> movedMountFiles(const meta::MetaState &meta)
{
    meta::MetaState moved = meta;
    meta::Resources resources(meta);
    for (const QString &name : meta.storageState.keys()) {
        const meta::ResourceRecord record = resources.find(aws::storagesKind, name);
        for (const QString &earlier : record.formerNames + record.movedFrom) {
            if (isRecorded(meta, {aws::storagesKind, name}) &&
                !isRecorded(meta, {aws::storagesKind, earlier}))
                moveMounts(moved, resources, {aws::storagesKind, earlier, name});
        }
    }
    if (!resources.isModified() && moved.launchParams == meta.launchParams)
        return {};
    moved.files.insert(QString(meta::file::resources), resources.record());
    return changedFiles(meta, moved);
}

meta::MetaState withDeclaredMoves(const config::Configuration &configuration, const meta::MetaState &meta)
{
    return afterMoves(meta, declaredMoves(configuration, meta));
}

} // namespace csis::lifecycle
