// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/versionpruner.h"

namespace csis::stateserver {

VersionPruner::VersionPruner(DiskStorage &disk, const SnapshotGate &gate)
    : m_disk(disk), m_gate(gate), m_thread([this](const std::stop_token &stop) { run(stop); })
{
}

void VersionPruner::discard(const QString &name)
{
    const std::lock_guard guard(m_mutex);
    m_names.append(name);
    if (m_names.size() == 1)
        m_added.notify_one();
}

void VersionPruner::run(const std::stop_token &stop)
{
    std::unique_lock guard(m_mutex);
    while (m_added.wait(guard, stop, [this] { return !m_names.isEmpty(); })) {
        const QStringList names = std::exchange(m_names, {});
        guard.unlock();
        // A backup must not lose a file that it has just listed.
        if (const SnapshotGate::Pass pass = m_gate.pass()) {
            for (const QString &name : names)
                m_disk.discard(name);
        }
        guard.lock();
    }
}

} // namespace csis::stateserver
