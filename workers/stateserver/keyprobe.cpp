// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/keyprobe.h"

#include "workers/stateserver/startup.h"
#include "workers/stateserver/storeid.h"

namespace csis::stateserver {

Result<void> KeyProbe::check(const statestore::ServerSettings &settings, const statestore::Storage &storage,
                             const statestore::KeyRing &keys)
{
    if (const auto shared = sharedKey(settings, storage, keys); !shared)
        return std::unexpected(shared.error());
    // A restore writes the store's ID again.
    const std::pair stamp(storage.writtenAt(storeIdName).sinceEpoch,
                          storage.writtenAt(sharedKeyName).sinceEpoch);
    if (!m_needsScan.exchange(false) && stamp == m_scannedStamp)
        return {};
    m_scannedStamp = stamp;
    Result<void> covered = checkKeysCover(storage, keys, settings.keyFile);
    if (!covered)
        requestScan();
    return covered;
}

} // namespace csis::stateserver
