// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/keyring.h"
#include "workers/stateserver/store.h"

namespace csis::stateserver {

/// Checks that a server with these keys can safely use a store, and changes nothing. A missing key file is
/// accepted for a store that has never had a key. Errors: "server.key", "server.unmigrated", that of `keys`.
Result<void> checkStore(const statestore::ServerSettings &settings, const statestore::Storage &storage,
                        const Result<statestore::KeyRing> &keys);
/// The same for a store that does not exist yet.
Result<void> checkNewStore(const statestore::ServerSettings &settings,
                           const Result<statestore::KeyRing> &keys);
/// Checks that `keys` include those that the stored states need. Error: "server.key".
Result<void> checkKeysCover(const statestore::Storage &storage, const statestore::KeyRing &keys,
                            const QString &keyFile);

/// Runs checkStore(), generates the first key, upgrades a store of an earlier release, and returns the keys.
Result<statestore::KeyRing> prepareStore(const statestore::ServerSettings &settings, Store &store);

/// Creates an empty store, and a key if there is none, even if an earlier store is known to be lost.
/// Errors: "store.exists", "server.running", those of prepareStore().
Result<void> createStore(const statestore::ServerSettings &settings);

/// The ID of the key that servers write with. Empty if that is not known.
QByteArray keyInUse(const statestore::ServerSettings &settings, const statestore::Storage &storage);

} // namespace csis::stateserver
