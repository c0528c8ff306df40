// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateserver/diskstorage.h"
#include "workers/stateserver/snapshotgate.h"

#include <condition_variable>
#include <mutex>
#include <thread>

namespace csis::stateserver {

/// Removes expired versions on a thread of its own. A version that survives a crash is pruned by the next
/// write.
class VersionPruner
{
public:
    VersionPruner(DiskStorage &disk, const SnapshotGate &gate);

    void discard(const QString &name);

private:
    void run(const std::stop_token &stop);

    DiskStorage &m_disk;
    const SnapshotGate &m_gate;
    std::mutex m_mutex;
    std::condition_variable_any m_added;
    QStringList m_names;
    std::jthread m_thread;
};

} // namespace csis::stateserver
