// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/resources.h"
#include "core/operations/storageimport.h"
#include "workers/cloud/resourceactions.h"
#include "workers/runs/machines.h"

namespace csis::runs {

class AwsView;

/// For the project's target, after a check of the account.
Result<cloud::AwsClient> clientOfBuilder(const LoadedTree &tree, const model::Builder &builder);

/// A snapshot of one of the project's EBS storages, whoever took it, or of an instance's root volume.
struct StorageSnapshot
{
    QString storage;
    live::Resource snapshot;
    QString instance;                        ///< set instead of `storage`
    const model::Builder *builder = nullptr; ///< in whose account and region it is
};

/// The tags of a snapshot that the product takes.
live::AwsTags snapshotTags(const config::Configuration &configuration, const model::AwsRuntime &runtime,
                           const model::ItemRef &item, const QString &name);

/// The snapshots of a storage or an instance, or of all, including destroyed ones. The newest come first.
Result<QList<StorageSnapshot>> listSnapshots(const LoadedTree &tree, const QString &name);
/// Those of the whole project, from the accounts that `aws` has already signed in to.
Result<QList<StorageSnapshot>> listSnapshots(AwsView &aws);
/// The one of those that has an ID. Fails unless it is complete.
Result<StorageSnapshot> findSnapshot(const LoadedTree &tree, const QString &name, const QString &id);
/// The snapshot that a run took before it deleted the recorded volume; empty if there is none.
meta::SnapshotRecord finalSnapshotAmong(const QList<StorageSnapshot> &snapshots,
                                        const meta::ResourceRecord &record);
/// What a volume needs in order to be created from a snapshot, beyond what `entry` has.
operations::EntryKeys restoreKeys(const StorageSnapshot &source, const model::Storage &entry);
/// Whether AWS says that the volume of an active storage does not exist.
Result<bool> isVolumeLost(const LoadedTree &tree, const QString &storage);

/// Waits until the snapshot is complete.
using AwaitSnapshot = std::function<CommandAnswer()>;
/// `snapshot create`: only starts the snapshot, so that several can be under way at once.
std::expected<AwaitSnapshot, CommandAnswer> createSnapshot(const TreeOptions &options, const QString &storage,
                                                           const cloud::Progress &progress);

/// `snapshot restore`: declares a new storage that the next apply restores from the snapshot.
CommandAnswer restoreSnapshot(const TreeOptions &options, const QString &snapshot, const QString &name);

/// `snapshot restore --in-place`: lets the next apply replace the volume of the snapshot's own storage.
CommandAnswer restoreSnapshotInPlace(const TreeOptions &options, const QString &snapshot);
/// `snapshot delete`: deletes none unless all are the project's, no entry needs them, and `confirm` agrees.
CommandAnswer deleteSnapshots(const TreeOptions &options, const QStringList &ids,
                              const std::function<bool(const QString &question)> &confirm);

} // namespace csis::runs
