// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateserver/sharedkey.h"

#include <atomic>

namespace csis::stateserver {

/// Finds out whether a running server has the keys of its states. Reading every header is slow, so it does
/// that only after a restore, a change of the shared key or a failed request, and then until no key is
/// missing.
class KeyProbe
{
public:
    /// Only one thread may call this. Error: "server.key".
    Result<void> check(const statestore::ServerSettings &settings, const statestore::Storage &storage,
                       const statestore::KeyRing &keys);
    /// Makes the next check read every header. Thread-safe.
    void requestScan() { m_needsScan = true; }

private:
    std::atomic<bool> m_needsScan = false;
    std::pair<std::chrono::microseconds, std::chrono::microseconds> m_scannedStamp;
};

} // namespace csis::stateserver
