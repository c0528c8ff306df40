// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/keyring.h"
#include "core/statestore/settings.h"
#include "core/statestore/storage.h"

/// A database names the one key that all of its servers write with. Each write looks it up in its own
/// transaction, so no server can use an old key after `rekey`.
namespace csis::stateserver {

inline constexpr QLatin1StringView sharedKeyName("meta/key-id");
/// Followed by the ID of a key that `rekey` has replaced.
inline constexpr QLatin1StringView retiredKeyPrefix("meta/retired-key-");

/// Null if the store names no key, as a directory never does. Error: "server.key" if `keys` lack it.
Result<const statestore::StateKey *> sharedKey(const statestore::ServerSettings &settings,
                                               const statestore::Storage &storage,
                                               const statestore::KeyRing &keys);
/// Makes all servers write with this key, unless it was retired.
Result<void> shareKey(statestore::Storage &storage, const QByteArray &id);
Result<void> retireKey(statestore::Storage &storage, const QByteArray &id);
bool isRetiredKey(const statestore::Storage &storage, const QByteArray &id);

} // namespace csis::stateserver
