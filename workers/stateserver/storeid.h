// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateserver/store.h"

/// A store has a random ID, and every server that uses it keeps a copy in its data directory. A store that is
/// missing or has another ID is then known to be lost, instead of being served as if it had no states.
namespace csis::stateserver {

inline constexpr QLatin1StringView storeIdName("meta/store-id");

/// Empty for a store that no server of this release has started on.
Result<QByteArray> storedStoreId(const statestore::Storage &storage);
/// The ID of the store that this server must find. Empty if any store will do.
Result<QByteArray> expectedStoreId(const statestore::ServerSettings &settings);
Result<void> rememberStoreId(const statestore::ServerSettings &settings, const QByteArray &id);
QByteArray newStoreId();
/// Whether a directory store was in use here. Earlier releases kept no ID, but they left their lock files.
bool hadDirectoryStore(const statestore::ServerSettings &settings);
/// Leaves a note beside the configuration file, if it can be written, that outlives the data directory.
void noteStoreInUse(const statestore::ServerSettings &settings);
/// A file outside the data directory that shows that the directory was in use and has vanished as a whole.
/// Empty if there is none.
QString evidenceOfVanishedData(const statestore::ServerSettings &settings);
/// Whether `id` is that of this store, or of the one whose backup was restored into it.
bool continuesStore(const statestore::Storage &storage, const QByteArray &id);
/// "store.lost", with its remedies.
std::unexpected<Error> lostStore(const QString &data);

/// Store::replaceWith() that keeps the ID, so that the other servers of a database accept the new contents.
/// `snapshotId` is the ID of the store that the snapshot came from, if it is known.
Result<QString> replaceStore(const statestore::ServerSettings &settings, Store &store,
                             ArchiveFolder &snapshot, const QByteArray &snapshotId,
                             const Store::Merge &merge = {});

} // namespace csis::stateserver
