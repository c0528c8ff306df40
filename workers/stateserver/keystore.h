// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/keyring.h"
#include "core/statestore/settings.h"

namespace csis::stateserver {

/// Reads the key file, which nobody but its owner may be able to read. Errors: "key.missing", "key.unreadable", "key.open",
/// "key.syntax".
Result<statestore::KeyRing> readKeys(const QString &file);

/// Reads the keys from keySource().
Result<statestore::KeyRing> readKeys(const statestore::ServerSettings &settings);
/// The systemd credential if one is configured and this process has credentials; otherwise the key file.
QString keySource(const statestore::ServerSettings &settings);

/// Puts these lines into the key file, for its owner alone.
Result<void> writeKeys(const QString &file, const secrets::SecretBytes &text);

} // namespace csis::stateserver
