// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/resourceactions.h"
#include "workers/runs/machines.h"

namespace csis::runs {

/// A snapshot of one of the project's EBS storages, whoever took it.
struct StorageSnapshot
{
    QString storage;
    live::Resource snapshot;
};

/// The tags of a snapshot that the product takes.
live::AwsTags snapshotTags(const config::Configuration &configuration, const QString &storage,
                           const QString &name);

/// The snapshots of a storage, or of all storages, including destroyed ones. The newest come first.
Result<QList<StorageSnapshot>> listSnapshots(const LoadedTree &tree, const QString &storage);

/// `snapshot create`: waits until the snapshot is complete.
CommandAnswer createSnapshot(const TreeOptions &options, const QString &storage,
                             const cloud::Progress &progress);

/// `snapshot restore`: declares a new storage that the next apply restores from the snapshot.
CommandAnswer restoreSnapshot(const TreeOptions &options, const QString &snapshot, const QString &name);

/// `undelete --snapshot`: declares a destroyed storage again, with the snapshot to restore it from.
CommandAnswer undeleteFromSnapshot(const TreeOptions &options, const QString &name, const QString &snapshot);

} // namespace csis::runs
