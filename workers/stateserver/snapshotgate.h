// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "workers/stateserver/descriptor.h"

#include <QDeadlineTimer>
#include <chrono>
#include <memory>
#include <mutex>

namespace csis::stateserver {

/// Lets a backup see all states of one moment while the server goes on: requests that write pass side by side, a backup
/// waits until those on their way are through and keeps the next ones for the milliseconds that it needs.
/// The locks are the system's and end with their program.
class SnapshotGate
{
public:
    /// `folder`: where the two files of the gate lie.
    explicit SnapshotGate(const QString &folder);

    using Pass = std::shared_ptr<const Descriptor>;
    /// For one write, as long as what it returns lives; nothing when the gate's files cannot be opened.
    Pass pass() const;
    /// For a backup. Error: "backup.busy" when writes do not end in time.
    Result<Descriptor> close(std::chrono::milliseconds timeout) const;

private:
    QByteArray m_entrance;
    QByteArray m_inside;
    mutable std::mutex m_mutex;
    mutable std::weak_ptr<const Descriptor> m_latest; ///< writes that overlap share it for a moment
    mutable QDeadlineTimer m_sharedUntil;
};

} // namespace csis::stateserver
