// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/snapshots.h"

#include "core/aws/addresses.h"
#include "core/aws/projecttag.h"
#include "core/aws/storageviews.h"
#include "core/aws/volumemoves.h"
#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/lifecycle/intent.h"
#include "core/lifecycle/projectchanges.h"
#include "core/meta/applied.h"
#include "core/operations/recordedentry.h"
#include "core/yaml/edits.h"
#include "workers/cloud/accounts.h"
#include "workers/files/system.h"
#include "workers/instances/awsview.h"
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
                   tr("%1 is not a deployed volume. The backups of a shared folder are in AWS Backup, and "
                      "old versions of files are in their bucket.")
                           .arg(storage) +
                       byReader(u' ' + tr("Check the name and --target.")));
}

// One builder for each runtime that can have snapshots of the project, an EBS builder if possible.
QMap<QString, const model::Builder *> buildersByRuntime(const LoadedTree &tree, const QString &name)
{
    using enum config::BuilderClass;
    const config::Configuration &configuration = *tree.configuration;
    QStringList applied = meta::appliedRoots(tree.meta).keys();
    for (const meta::StorageRecord &record : tree.meta.storageState)
        applied.append(record.facts.value(u"builder"_s));
    if (const model::Builder *own = volumeBuilderOf(tree, name);
        own && !tree.meta.instanceState.contains(name))
        applied = {own->name};
    QMap<QString, const model::Builder *> builders;
    for (const config::BuilderPtr &builder :
         configuration.builders.value(Instance) + configuration.builders.value(Storage)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *builder);
        const bool hasVolumes = builder->kind == config::builderKey(Instance) ||
                                dynamic_cast<const model::EbsBuilder *>(builder.get());
        if (runtime && hasVolumes && (applied.isEmpty() || applied.contains(builder->name)))
            builders.insert(runtime->name, builder.get());
    }
    return builders;
}

using SnapshotLister = std::function<Result<QList<live::Resource>>(const model::Builder &)>;

// The volume's ID survives a rename. The tags find the snapshots of earlier volumes.
Result<QList<StorageSnapshot>> projectSnapshots(const LoadedTree &tree, const QString &name,
                                                const SnapshotLister &listAccountOf)
{
    const model::GlobalSettings &settings = tree.configuration->settings;
    const meta::Resources resources(tree.meta);
    QHash<QString, QString> storageByVolume;
    for (const QString &storage : tree.meta.storageState.keys()) {
        const meta::ResourceRecord record = resources.find(aws::storagesKind, storage);
        storageByVolume.insert(record.snapshot.volume, storage);
        storageByVolume.insert(record.id, storage);
    }
    storageByVolume.remove({});

    QList<StorageSnapshot> found;
    QSet<QString> listed; // runtimes can share a region
    for (const model::Builder *builder : buildersByRuntime(tree, name)) {
        const auto snapshots = listAccountOf(*builder);
        if (!snapshots)
            return std::unexpected(snapshots.error());
        for (const live::Resource &snapshot : *snapshots) {
            const live::AwsTags tags =
                aws::isForeign(settings, snapshot.tags) ? live::AwsTags() : snapshot.tags;
            const QString storage =
                storageByVolume.value(snapshot.settings.value(u"volume"_s), tags.value(u"csis_storage"_s));
            const QString instance = storage.isEmpty() ? tags.value(u"csis_instance"_s) : QString();
            const model::Builder *own = volumeBuilderOf(tree, storage);
            const QString item = storage + instance;
            if (item.isEmpty() || (!own && !aws::isOwn(settings, tags)) ||
                (!name.isEmpty() && item != name) || listed.contains(snapshot.id))
                continue;
            listed.insert(snapshot.id);
            found.append(
                {storage, snapshot, instance, own && own->runtime == builder->runtime ? own : builder});
        }
    }
    if (found.isEmpty() && !name.isEmpty() && !volumeBuilderOf(tree, name) &&
        !tree.meta.instanceState.contains(name))
        return notAVolume(name);
    std::ranges::stable_sort(found, std::greater(), [](const StorageSnapshot &one) {
        return one.snapshot.settings.value(u"started"_s);
    });
    return found;
}

Advice adviceOnLostVolume(const StorageSnapshot &source)
{
    Remedy undelete = Remedies::undelete(aws::storagesKind, source.storage);
    undelete.arguments << u"--snapshot"_s << source.snapshot.id;
    return {tr("Storage %1 has no volume now. Bring it back from this snapshot instead.").arg(source.storage),
            {undelete}};
}

// Why a snapshot must not be deleted; empty if it may.
QString reasonToKeepSnapshot(const LoadedTree &tree, const StorageSnapshot &one)
{
    const meta::ResourceRecord record = meta::Resources(tree.meta).find(aws::storagesKind, one.storage);
    const QString &id = one.snapshot.id;
    if (!aws::isOwn(tree.configuration->settings, one.snapshot.tags) &&
        one.snapshot.settings.value(u"volume"_s) != record.id)
        return tr("%1 has no tag of this project, so it may belong to another. Delete it in the AWS console.")
            .arg(id);
    if (tree.meta.storageState.value(one.storage).state == "archived"_L1 &&
        (record.snapshot.id == id || record.snapshot.id.isEmpty()))
        return tr("%1 holds the data of storage '%2', which has no volume now. Restore or remove that "
                  "storage first.")
            .arg(id, one.storage);
    for (const model::Storage &storage : tree.configuration->storages) {
        if (storage.snapshotId == id &&
            (aws::isRestoredInPlace(storage, tree.meta) ||
             tree.meta.storageState.value(storage.name).facts.value(u"snapshot_id"_s) != id))
            return tr("Storage '%2' is to be restored from %1. Apply that first, or delete its "
                      "`snapshot_id`.")
                .arg(id, storage.name);
    }
    return {};
}

} // namespace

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

Result<StorageSnapshot> findSnapshot(const LoadedTree &tree, const QString &name, const QString &id)
{
    return listSnapshots(tree, name)
        .and_then([&](const QList<StorageSnapshot> &all) -> Result<StorageSnapshot> {
            const auto found =
                std::ranges::find_if(all, [&](const StorageSnapshot &one) { return one.snapshot.id == id; });
            if (found == all.end())
                return failureWith(u"snapshot.absent"_s,
                                   {tr("%1 is not among this project's snapshots. For any other snapshot, "
                                       "set `snapshot_id` on a new storage.")
                                        .arg(id),
                                    {Remedies::listSnapshots(name)}});
            if (found->snapshot.state != "completed"_L1)
                return failure(u"snapshot.incomplete"_s,
                               tr("Snapshot %1 is %2. Only a completed one can be restored.")
                                   .arg(id, found->snapshot.state));
            return *found;
        });
}

operations::EntryKeys restoreKeys(const StorageSnapshot &source, const model::Storage &entry)
{
    const auto *builder = dynamic_cast<const model::EbsBuilder *>(source.builder);
    operations::EntryKeys keys{{u"snapshot_id"_s, source.snapshot.id}};
    if (const int size = builder ? aws::volumeSettingsOf(*builder, entry).size : 0;
        entry.size ? size < source.snapshot.size : size != source.snapshot.size)
        keys.append({u"size"_s, QString::number(source.snapshot.size)});
    if (source.snapshot.settings.value(u"encrypted"_s).toLower() == "true"_L1 &&
        !aws::isEncrypted(builder, entry).value_or(true))
        keys.append({u"encrypted"_s, u"true"_s});
    return keys;
}

live::AwsTags snapshotTags(const config::Configuration &configuration, const model::AwsRuntime &runtime,
                           const model::ItemRef &item, const QString &name)
{
    live::AwsTags tags = runtime.defaultTags;
    tags.insert({{u"Name"_s, name},
                 {u"csis_"_s + item.kind.chopped(1), item.name},
                 {aws::projectTag, configuration.settings.id}});
    return tags;
}

meta::SnapshotRecord finalSnapshotAmong(const QList<StorageSnapshot> &snapshots,
                                        const meta::ResourceRecord &record)
{
    for (const StorageSnapshot &one : snapshots) {
        const live::Resource &snapshot = one.snapshot;
        const QString name = snapshot.tags.value(u"Name"_s);
        // Only the snapshots that precede a deletion have the volume in their name.
        if (snapshot.state == "completed"_L1 && snapshot.settings.value(u"volume"_s) == record.id &&
            name.contains(record.id))
            return {snapshot.id, name, record.id, true, true};
    }
    const bool exists = std::ranges::any_of(
        snapshots, [&](const StorageSnapshot &one) { return one.snapshot.id == record.snapshot.id; });
    return exists ? record.snapshot : meta::SnapshotRecord();
}

Result<bool> isVolumeLost(const LoadedTree &tree, const QString &storage)
{
    const model::EbsBuilder *builder = volumeBuilderOf(tree, storage);
    const QString id = meta::Resources(tree.meta).find(aws::storagesKind, storage).id;
    if (!builder || id.isEmpty() || tree.meta.storageState.value(storage).state != "active"_L1)
        return false;
    return clientOfBuilder(tree, *builder)
        .and_then([](const cloud::AwsClient &client) { return client.volumesNamed({}); })
        .transform([&](const QList<live::Resource> &volumes) {
            return !std::ranges::contains(volumes, id, &live::Resource::id);
        });
}

Result<QList<StorageSnapshot>> listSnapshots(const LoadedTree &tree, const QString &name)
{
    return projectSnapshots(tree, name, [&](const model::Builder &builder) {
        return clientOfBuilder(tree, builder).and_then([](const cloud::AwsClient &client) {
            return client.snapshotsNamed({});
        });
    });
}

Result<QList<StorageSnapshot>> listSnapshots(AwsView &aws)
{
    return projectSnapshots(aws.tree(), {}, [&](const model::Builder &builder) {
        return aws.account(builder.name).and_then([](cloud::AccountView *account) {
            return account->resources(u"snapshot"_s);
        });
    });
}

std::expected<AwaitSnapshot, CommandAnswer> createSnapshot(const TreeOptions &options, const QString &storage,
                                                           const cloud::Progress &progress)
{
    const Clock::Instant now = files::SystemClock().now();
    const Result<LoadedTree> tree = loadTree(options, now);
    if (const auto failed = loadFailure(tree))
        return std::unexpected(*failed);
    const model::EbsBuilder *builder = volumeBuilderOf(*tree, storage);
    if (!builder)
        return std::unexpected(refusal(notAVolume(storage).error()));
    const QString volume = meta::Resources(tree->meta).find(aws::storagesKind, storage).id;
    const QString state = tree->meta.storageState.value(storage).state;
    if (state != "active"_L1 && state != "retained"_L1)
        return std::unexpected(refusal(tr("Storage '%1' is %2, so it has no volume.").arg(storage, state)));
    if (volume.isEmpty())
        return std::unexpected(
            refusal(tr("Meta-state has no volume ID for storage '%1'. Run `%2` to record it.")
                        .arg(storage, mention(Remedies::review()))));

    const Result<cloud::AwsClient> client = clientOfBuilder(*tree, *builder);
    const QString name = u"csis-%1-manual-%2"_s.arg(hclLabel(storage), runId(now));
    const Result<QString> id = client.and_then([&](const cloud::AwsClient &one) {
        return cloud::startSnapshot(one, volume,
                                    snapshotTags(*tree->configuration,
                                                 *aws::runtimeOf(*tree->configuration, *builder),
                                                 {aws::storagesKind, storage}, name));
    });
    if (!id)
        return std::unexpected(refusal(id.error()));
    progress(tr("Started snapshot %1. It continues in AWS if you stop waiting.").arg(*id));
    return [=]() -> CommandAnswer {
        if (const Result<void> completed = cloud::awaitSnapshot(*client, *id, progress); !completed)
            return refusal(completed.error());
        return {0,
                {tr("Snapshot %1 of storage '%2' (%3) is complete. It is kept until you delete it.")
                     .arg(*id, storage, volume)},
                {}};
    };
}

CommandAnswer restoreSnapshot(const TreeOptions &options, const QString &snapshot, const QString &name)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const Result<StorageSnapshot> source = findSnapshot(*tree, {}, snapshot);
    const model::Storage *original =
        source ? tree->configuration->forEmission().storage(source->storage) : nullptr;
    if (original && original->snapshotId != snapshot && isVolumeLost(*tree, source->storage).value_or(false))
        return refusalWith(adviceOnLostVolume(*source));
    if (const QString state = tree->meta.storageState.value(safeName(name)).state;
        tree->configuration->storage(safeName(name)) || (!state.isEmpty() && state != "destroyed"_L1))
        return refusal(tr("Storage '%1' exists already. Choose another name, or use --in-place.").arg(name),
                       {tr("A storage has this name already. Choose another.")}, u"--as"_s);
    if (!source)
        return refusal(source.error(), u"name"_s);
    operations::EntryKeys keys = restoreKeys(*source, {});
    if (!tree->meta.storageState.contains(source->storage) &&
        dynamic_cast<const model::EbsBuilder *>(source->builder))
        keys.prepend({u"type"_s, yaml::writeScalar(source->builder->name)});
    for (const QString &key : {u"availability_zone"_s, u"volume_type"_s, u"public_read"_s, u"share_mode"_s}) {
        if (original && !original->node.find(key).isMissing())
            keys.append({key, original->node.find(key).text()});
    }
    config::ProjectEdit edit(tree->loaded(), tree->texts);
    const config::Place entry =
        edit.append(listForEntry(*tree, {aws::storagesKind, source->storage}),
                    operations::entryOfCopy(*tree->configuration, tree->meta, source->storage, name));
    for (const auto &[key, value] : std::as_const(keys))
        edit.setYaml(entry / key, value);
    if (const Result<void> declared = saveEdit(*tree, edit); !declared)
        return refusal(declared.error());
    const QString message =
        source->instance.isEmpty()
            ? tr("Storage '%1' is declared, with the backups and protection of its original. The next apply "
                 "restores it from %2. To read it, add it to an "
                 "instance's `storages`.")
            : tr("Storage '%1' is declared. The next apply restores it from %2. A root volume has "
                 "partitions, so attach it in the EC2 console and mount it yourself.");
    return {0, {message.arg(name, snapshot)}, {}};
}

CommandAnswer restoreSnapshotInPlace(const TreeOptions &options, const QString &snapshot)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const Result<StorageSnapshot> source = findSnapshot(*tree, {}, snapshot);
    if (!source)
        return refusal(source.error(), u"name"_s);
    if (source->storage.isEmpty())
        return refusal(tr("%1 is a snapshot of a root volume. Restore it with --as NAME.").arg(snapshot),
                       {tr("This is a snapshot of a root volume. Restore it as a new storage.")}, u"name"_s);
    const model::Storage *storage = tree->configuration->storage(source->storage);
    model::Storage requested = storage ? *storage : model::Storage();
    requested.snapshotId = snapshot;
    requested.replacesVolume = meta::Resources(tree->meta).find(aws::storagesKind, source->storage).id;
    if (!storage || !aws::isRestoredInPlace(requested, tree->meta))
        return refusalWith(adviceOnLostVolume(*source));
    if (const Result<void> possible = lifecycle::canRestore(*tree->configuration, tree->meta, *storage);
        !possible)
        return refusal(possible.error());
    if (const model::EbsBuilder *builder = volumeBuilderOf(*tree, storage->name)) // it keeps its size
        requested.size = aws::volumeSettingsOf(*builder, *storage).size;
    const operations::EntryKeys keys = restoreKeys(*source, requested)
                                       << std::pair(u"replaces_volume"_s, requested.replacesVolume);
    if (const Result<void> saved = setStorageKeys(*tree, *storage, keys); !saved)
        return refusal(saved.error());
    return {0,
            {tr("The next apply takes a snapshot of storage '%1' (%2), and then replaces its data with %3, "
                "taken at %4.")
                 .arg(storage->name, requested.replacesVolume, snapshot,
                      source->snapshot.settings.value(u"started"_s)),
             tr("Until then, removing `snapshot_id` and `replaces_volume` from its entry takes this back.")},
            {}};
}

CommandAnswer deleteSnapshots(const TreeOptions &options, const QStringList &ids,
                              const std::function<bool(const QString &)> &confirm)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    if (const auto changes = lifecycle::projectChanges(*tree->configuration, tree->meta); !changes.isEmpty())
        return refusal(changes.first().block.message);
    const Result<QList<StorageSnapshot>> all = listSnapshots(*tree, {});
    if (!all)
        return refusal(all.error());
    QList<StorageSnapshot> chosen;
    QStringList labels;
    for (const QString &id : ids) {
        const auto found =
            std::ranges::find(*all, id, [](const StorageSnapshot &one) { return one.snapshot.id; });
        if (found == all->end())
            return refusal(tr("%1 is not among the snapshots that `%2` shows. Nothing was deleted.")
                               .arg(id, mention(Remedies::listSnapshots())));
        if (const QString reason = reasonToKeepSnapshot(*tree, *found); !reason.isEmpty())
            return refusal(reason);
        // Another checkout may have archived the volume.
        const Result<bool> isLost = isVolumeLost(*tree, found->storage);
        if (isLost.value_or(true))
            return refusal(isLost ? tr("The volume of storage '%1' no longer exists, so %2 may be its only "
                                       "copy. Run `%3`, or restore or remove the storage first.")
                                        .arg(found->storage, id, mention(Remedies::sync()))
                                  : isLost.error().message);
        chosen.append(*found);
        labels.append(u"%1 (%2%3, %4)"_s.arg(id, found->storage, found->instance,
                                             found->snapshot.settings.value(u"started"_s)));
    }
    if (!confirm(tr("Delete %1? This cannot be undone.").arg(labels.join(u", "_s))))
        return refusal(tr("Nothing was deleted. Use --yes to skip the prompt."));
    CommandAnswer answer;
    for (const StorageSnapshot &one : std::as_const(chosen)) {
        const Result<void> deleted =
            clientOfBuilder(*tree, *one.builder).and_then([&](const cloud::AwsClient &client) {
                return cloud::deleteSnapshot(client, one.snapshot.id);
            });
        if (deleted)
            answer.out.append(tr("Deleted snapshot %1.").arg(one.snapshot.id));
        else
            answer.err.append(u"%1: %2"_s.arg(one.snapshot.id, deleted.error().message));
    }
    answer.exit = answer.err.isEmpty() ? 0 : 1;
    return answer;
}

} // namespace csis::runs
