// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QElapsedTimer>
#include <QList>

#include <functional>

namespace csis::stateserver {

/// Counts the memory that requests use against limits.bodies_mb, and queues those that do not fit. A request
/// waits only while it holds nothing, so the queue cannot deadlock. Not thread-safe.
class MemoryBudget
{
public:
    struct Waiter
    {
        const void *owner;
        qint64 bytes;
        bool isWrite; ///< writes go before reads, because their clients have already changed resources
        /// Called once, with true if the bytes have been taken. It must not call the budget.
        std::function<void(bool)> resume;
    };

    explicit MemoryBudget(qint64 limit) : m_limit(limit) {}

    /// Takes bytes if they fit, even if others are waiting.
    bool take(qint64 bytes);
    /// Takes the bytes and returns true, or queues the request.
    bool takeOrWait(Waiter waiter);
    void release(qint64 bytes);
    /// Removes the owner from the queue.
    void leave(const void *owner);
    /// Call regularly. Turns everyone away if the queue has not moved for this long.
    void expire(std::chrono::milliseconds timeout);

    qint64 limit() const { return m_limit; }
    qint64 used() const { return m_used; }
    qsizetype waiting() const { return m_waiting.size(); }

private:
    qint64 m_limit;
    qint64 m_used = 0;
    QList<Waiter> m_waiting;
    QElapsedTimer m_lastMove;
};

} // namespace csis::stateserver
