// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/settings.h"

namespace csis::stateserver {

/// Copies all states, versions and locks from the other kind of store to `destination`, and returns the
/// number of files. The source keeps its data but is marked, so that no server uses both copies. An
/// interrupted migration can be repeated. Errors: "migrate.source", "migrate.destination", "server.running".
Result<qsizetype> migrateStore(const statestore::ServerSettings &settings, statestore::StoreKind destination);

} // namespace csis::stateserver
