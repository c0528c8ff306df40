// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/manifest.h"
#include "core/statestore/settings.h"
#include "workers/stateserver/restorechanges.h"

namespace csis::stateserver {

/// Names in an archive, beside the folders of the store.
inline constexpr QLatin1StringView manifestName("manifest.json");
inline constexpr QLatin1StringView keyName("state.key");
inline constexpr QLatin1StringView sealedKeyName("state.key.age");

struct BackupOptions {
    QString file;              ///< empty for standard output
    bool allowsDamage = false; ///< back up a damaged store as it is, but never over an existing file
};

struct FinishedBackup {
    QString name;
    QStringList expired; ///< older backups that were deleted
    QStringList damage;  ///< what is wrong with the store, if that was allowed
};

/// A tar archive of all states, locks and versions as they stood in one moment, with the key encrypted to the recipients of
/// the configuration. The server goes on meanwhile. The snapshot is verified before anything is written.
/// Errors: "backup.recipients", "backup.other-store", "backup.empty", "backup.busy", "backup.damaged", "backup.tar", "backup.folder", those of readKeys and openStore.
Result<FinishedBackup> backup(const statestore::ServerSettings &settings, const BackupOptions &options);

/// Streams the same archive to the configured bucket, then applies its retention unless the store is damaged.
/// Errors: also "backup.bucket".
Result<FinishedBackup> backupToBucket(const statestore::ServerSettings &settings, const BackupOptions &options);

struct RestoreOptions {
    QString archive;  ///< the file; "-" for standard input
    QString key;      ///< a key file that fits the archive
    QString identity; ///< an age identity file that opens the key in the archive
    QString unit;     ///< the systemd unit to stop before and to start after
    bool fromBucket = false; ///< `archive` is the name of a backup in the bucket, or "latest"
    bool dropsNewer = false; ///< states that the backup lacks are not kept
    bool isKeyLost = false;  ///< see RestoreScope
    bool isDryRun = false;   ///< only report what would change
    QStringList states = {}; ///< the paths to restore; empty for all
};
struct Restored {
    QString before;         ///< the folder that the states of before lie in now; empty when there were none
    QStringList unreadable; ///< files that were damaged before the backup was taken
    RestoreChanges changes = {};
};
/// Puts the states of a backup in the place of those here. All is looked at first: an archive that is damaged, or needs a key
/// that is nowhere, changes nothing and stops no server. Locks come back with a remark that says so. Errors: "backup.manifest", "backup.damaged", "backup.key", "backup.id-secret", "backup.tar", "backup.unit",
/// "server.running", "state.path", "state.missing", those of mergeIntoBackup.
Result<Restored> restore(const statestore::ServerSettings &settings, const RestoreOptions &options);

} // namespace csis::stateserver
