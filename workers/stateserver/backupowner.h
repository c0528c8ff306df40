// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/manifest.h"
#include "workers/stateserver/store.h"

namespace csis::stateserver {

/// The manifest of an archive. Errors: "backup.manifest".
Result<statestore::Manifest> manifestIn(const QString &archive);

/// Checks that a new backup of `store`, described by `next`, may take the place of `earlier`, which messages
/// call `name`. Errors: "backup.other-store", "backup.empty".
Result<void> checkSucceeds(Store &store, const statestore::Manifest &next,
                           const statestore::Manifest &earlier, const QString &name);

} // namespace csis::stateserver
