// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/memorybudget.h"

#include <algorithm>

namespace csis::stateserver {

bool MemoryBudget::take(qint64 bytes)
{
    if (m_used + bytes > m_limit)
        return false;
    m_used += bytes;
    return true;
}

bool MemoryBudget::takeOrWait(Waiter waiter)
{
    constexpr qint64 smallRequest = 256 << 10;
    const auto position =
        waiter.isWrite ? std::ranges::find(m_waiting, false, &Waiter::isWrite) : m_waiting.end();
    if ((position == m_waiting.begin() || waiter.bytes <= smallRequest) && take(waiter.bytes))
        return true;
    if (m_waiting.isEmpty())
        m_lastMove.start();
    m_waiting.insert(position, std::move(waiter));
    return false;
}

void MemoryBudget::release(qint64 bytes)
{
    m_used -= bytes;
    while (!m_waiting.isEmpty() && take(m_waiting.front().bytes)) {
        m_lastMove.start();
        m_waiting.takeFirst().resume(true);
    }
}

void MemoryBudget::leave(const void *owner)
{
    if (m_waiting.removeIf([owner](const Waiter &waiter) { return waiter.owner == owner; }) > 0)
        release(0);
}

void MemoryBudget::expire(std::chrono::milliseconds timeout)
{
    while (!m_waiting.isEmpty() && m_lastMove.hasExpired(timeout.count()))
        m_waiting.takeFirst().resume(false);
}

} // namespace csis::stateserver
