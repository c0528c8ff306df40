// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/keyring.h"
#include "workers/stateserver/store.h"

namespace csis::stateserver {

/// Checks that a server can safely use a store, and returns its keys. A key is generated only for a store
/// that has never had one. Errors: "server.key", "server.unmigrated", those of readKeys.
Result<statestore::KeyRing> prepareStore(const statestore::ServerSettings &settings, Store &store);

} // namespace csis::stateserver
