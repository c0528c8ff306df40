// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/snapshots.h"

#include "core/aws/addresses.h"
#include "core/aws/storageviews.h"
#include "core/base/text.h"
#include "workers/cloud/accounts.h"
#include "workers/files/system.h"
#include "workers/project/projectedits.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

const model::EbsBuilder *volumeBuilderOf(const LoadedTree &tree, const QString &storage)
{
    return tree.configuration->builderAs<model::EbsBuilder>(
        config::BuilderClass::Storage, tree.meta.storageState.value(storage).facts.value(u"builder"_s));
}

std::unexpected<Error> notAVolume(const QString &storage)
{
    return failure(u"snapshot.storage"_s,
                   tr("Meta-state has no applied EBS storage named '%1'. Check the name and --target. "
                      "EFS backups are in AWS Backup, and old S3 versions in the bucket.")
                       .arg(storage));
}

Result<cloud::AwsClient> clientOfBuilder(const LoadedTree &tree, const model::Builder &builder)
{
    const model::AwsRuntime *runtime = aws::runtimeOf(*tree.configuration, builder);
    if (!runtime)
        return failure(u"snapshot.runtime"_s, tr("Builder '%1' has no AWS runtime.").arg(builder.name));
    return environmentForTarget(tree, QProcessEnvironment::systemEnvironment())
        .and_then([&](const QProcessEnvironment &environment) {
            return verifyAccount(tree, *runtime, {builder.name}, environment).and_then([&](const QString &) {
                return cloud::clientOf(*runtime, environment);
            });
        });
}

// The volume's ID survives a rename. The tag finds the snapshots of earlier volumes.
QString storageOfSnapshot(const LoadedTree &tree, const live::Resource &snapshot,
                          const QHash<QString, QString> &storageByVolume)
{
    const QString project = snapshot.tags.value(u"csis_config"_s);
    const bool isOurs = project.isEmpty() || project == aws::configTag(tree.configuration->settings);
    return storageByVolume.value(snapshot.settings.value(u"volume"_s),
                                 isOurs ? snapshot.tags.value(u"csis_storage"_s) : QString());
}

Result<StorageSnapshot> findSnapshot(const LoadedTree &tree, const QString &storage, const QString &id)
{
    return listSnapshots(tree, storage)
        .and_then([&](const QList<StorageSnapshot> &all) -> Result<StorageSnapshot> {
            const auto found =
                std::ranges::find_if(all, [&](const StorageSnapshot &one) { return one.snapshot.id == id; });
            if (found == all.end())
                return failure(u"snapshot.absent"_s,
                               tr("%1 is not among the snapshots that `%2` shows. For any other snapshot, "
                                  "set `snapshot_id` on a new storage.")
                                   .arg(id, (u"snapshot list "_s + storage).trimmed()));
            if (found->snapshot.state != "completed"_L1)
                return failure(u"snapshot.incomplete"_s,
                               tr("Snapshot %1 is %2. Only a completed one can be restored.")
                                   .arg(id, found->snapshot.state));
            return *found;
        });
}

// What a volume needs in order to be created from the snapshot, beyond what `entry` has.
operations::EntryKeys restoreKeys(const LoadedTree &tree, const StorageSnapshot &source,
                                  const model::Storage &entry)
{
    const model::EbsBuilder *builder = volumeBuilderOf(tree, source.storage);
    operations::EntryKeys keys{{u"snapshot_id"_s, source.snapshot.id}};
    if (const int size = aws::volumeSettingsOf(*builder, entry).size;
        entry.size ? size < source.snapshot.size : size != source.snapshot.size)
        keys.append({u"size"_s, QString::number(source.snapshot.size)});
    if (source.snapshot.settings.value(u"encrypted"_s).toLower() == "true"_L1 &&
        !aws::isEncrypted(builder, entry).value_or(true))
        keys.append({u"encrypted"_s, u"true"_s});
    return keys;
}

} // namespace

live::AwsTags snapshotTags(const config::Configuration &configuration, const QString &storage,
                           const QString &name)
{
    live::AwsTags tags{{u"Name"_s, name}, {u"csis_storage"_s, storage}};
    if (const QString project = aws::configTag(configuration.settings); !project.isEmpty())
        tags.insert(u"csis_config"_s, project);
    return tags;
}

Result<QList<StorageSnapshot>> listSnapshots(const LoadedTree &tree, const QString &storage)
{
    if (!storage.isEmpty() && !volumeBuilderOf(tree, storage))
        return notAVolume(storage);
    const meta::Resources resources(tree.meta);
    QHash<QString, QString> storageByVolume;
    QMap<QString, const model::EbsBuilder *> builders;
    for (const QString &name : tree.meta.storageState.keys()) {
        const meta::ResourceRecord record = resources.find(aws::storagesKind, name);
        storageByVolume.insert(record.snapshot.volume, name);
        storageByVolume.insert(record.id, name);
        if (const model::EbsBuilder *builder = volumeBuilderOf(tree, name);
            builder && (storage.isEmpty() || name == storage))
            builders.insert(builder->name, builder);
    }
    storageByVolume.remove({});

    QList<StorageSnapshot> found;
    for (const model::EbsBuilder *builder : std::as_const(builders)) {
        const auto snapshots = clientOfBuilder(tree, *builder).and_then([](const cloud::AwsClient &client) {
            return client.snapshotsNamed({});
        });
        if (!snapshots)
            return std::unexpected(snapshots.error());
        for (const live::Resource &snapshot : *snapshots) {
            const QString name = storageOfSnapshot(tree, snapshot, storageByVolume);
            if (volumeBuilderOf(tree, name) == builder && (storage.isEmpty() || name == storage))
                found.append({name, snapshot});
        }
    }
    std::ranges::stable_sort(found, std::greater(), [](const StorageSnapshot &one) {
        return one.snapshot.settings.value(u"started"_s);
    });
    return found;
}

CommandAnswer createSnapshot(const TreeOptions &options, const QString &storage,
                             const cloud::Progress &progress)
{
    const Clock::Instant now = files::SystemClock().now();
    const Result<LoadedTree> tree = loadTree(options, now);
    if (const auto failed = loadFailure(tree))
        return *failed;
    const model::EbsBuilder *builder = volumeBuilderOf(*tree, storage);
    if (!builder)
        return refusal(notAVolume(storage).error().message);
    const QString volume = meta::Resources(tree->meta).find(aws::storagesKind, storage).id;
    const QString state = tree->meta.storageState.value(storage).state;
    if (state != "active"_L1 && state != "retained"_L1)
        return refusal(tr("Storage '%1' is %2, so it has no volume.").arg(storage, state));
    if (volume.isEmpty())
        return refusal(
            tr("Meta-state has no volume ID for storage '%1'. Run `apply` to record it.").arg(storage));

    const Result<cloud::AwsClient> client = clientOfBuilder(*tree, *builder);
    const QString name = u"csis-%1-manual-%2"_s.arg(hclLabel(storage), runId(now));
    const Result<QString> id = client.and_then([&](const cloud::AwsClient &one) {
        return cloud::startSnapshot(one, volume, snapshotTags(*tree->configuration, storage, name));
    });
    if (!id)
        return refusal(id.error().message);
    progress(tr("Started snapshot %1. It continues in AWS if you stop waiting.").arg(*id));
    if (const Result<void> completed = cloud::awaitSnapshot(*client, *id, progress); !completed)
        return refusal(completed.error().message);
    return {0,
            {tr("Snapshot %1 of storage '%2' (%3) is complete. It is kept until you delete it.")
                 .arg(*id, storage, volume)},
            {}};
}

CommandAnswer restoreSnapshot(const TreeOptions &options, const QString &snapshot, const QString &name)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    if (const QString state = tree->meta.storageState.value(safeName(name)).state;
        tree->configuration->storage(safeName(name)) || (!state.isEmpty() && state != "destroyed"_L1))
        return refusal(tr("Storage '%1' exists already. A restore never overwrites one; choose another name.")
                           .arg(name));
    const Result<void> declared =
        findSnapshot(*tree, {}, snapshot).and_then([&](const StorageSnapshot &source) {
            operations::EntryKeys keys = restoreKeys(*tree, source, {});
            const model::Storage *original = tree->configuration->forEmission().storage(source.storage);
            for (const QString &key :
                 {u"availability_zone"_s, u"volume_type"_s, u"public_read"_s, u"share_mode"_s}) {
                if (original && !original->node.find(key).isMissing())
                    keys.append({key, original->node.find(key).text()});
            }
            return appendStorageLike(*tree, source.storage, name, keys);
        });
    if (!declared)
        return refusal(declared.error().message);
    return {0,
            {tr("Storage '%1' is declared. The next apply restores it from %2. To read it, add it to an "
                "instance's `storages`.")
                 .arg(name, snapshot)},
            {}};
}

CommandAnswer undeleteFromSnapshot(const TreeOptions &options, const QString &name, const QString &snapshot)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    if (tree->meta.storageState.value(name).state != "destroyed"_L1)
        return refusal(tr("Meta-state has no destroyed storage named '%1'. To restore the snapshot beside "
                          "the current volume, run `snapshot restore %2 --as NAME`.")
                           .arg(name, snapshot));
    const Result<void> declared =
        findSnapshot(*tree, name, snapshot).and_then([&](const StorageSnapshot &source) {
            const model::Storage *entry = tree->configuration->storage(name);
            return declareAgain(*tree, name, restoreKeys(*tree, source, entry ? *entry : model::Storage()));
        });
    if (!declared)
        return refusal(declared.error().message);
    return {0,
            {tr("Storage '%1' is declared again. The next apply restores it from snapshot %2.")
                 .arg(name, snapshot)},
            {}};
}

} // namespace csis::runs
