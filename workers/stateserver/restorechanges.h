// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/keyring.h"
#include "core/statestore/settings.h"
#include "core/statestore/storage.h"

namespace csis::stateserver {

class ArchiveFolder;

/// What a restore does to a store. A state is named by its path, or else by its ID.
struct RestoreChanges
{
    QStringList reverted; ///< differ from the backup, and stay as a version
    QStringList revived;  ///< were deleted, or never were in this store
    QStringList repaired; ///< were lost or unreadable
    QStringList kept;     ///< stay, because the backup has no readable copy
    QStringList dropped;  ///< are not in the backup and do not stay
    QStringList keptLocks;
    QStringList damagedLocks;  ///< are unreadable, and still block their states
    QStringList restoredLocks; ///< are only in the backup
    QStringList leftOut;       ///< the names of the store's files that are unreadable
};

/// Which states a restore changes.
struct RestoreScope
{
    QStringList ids;         ///< empty for all states
    bool dropsNewer = false; ///< states that the backup lacks are removed
    bool isKeyLost = false;  ///< the user gives up what only the database's current key can read

    bool includes(const QString &id) const { return ids.isEmpty() || ids.contains(id); }
};

/// Removes the files of the states outside `scope` from an unpacked backup. Error: "backup.folder".
Result<void> narrowBackup(const ArchiveFolder &backup, const RestoreScope &scope);

/// Adds everything to a narrowed backup that must survive when it replaces `store`, and encrypts the states
/// in `scope` with the key in use. Errors: "backup.conflict", "backup.folder", "backup.unreadable",
/// "server.key".
Result<RestoreChanges> mergeIntoBackup(statestore::Storage &store, const ArchiveFolder &backup,
                                       const RestoreScope &scope, const statestore::ServerSettings &settings,
                                       const statestore::KeyRing &keys);

} // namespace csis::stateserver
