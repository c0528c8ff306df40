// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/settings.h"

namespace csis::stateserver {

struct Rekeyed
{
    int files = 0;                   ///< that were encrypted again
    QMap<QString, QString> problems; ///< by the name of each file that still needs another key
};

/// Encrypts every state and version with the first key of the key file. Servers keep running, and it can be
/// repeated after an interruption. Errors: "server.key" if a server may not have that key yet, those of
/// readKeys and openStore.
Result<Rekeyed> rekeyStore(const statestore::ServerSettings &settings);

} // namespace csis::stateserver
