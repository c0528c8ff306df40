// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/groupsync.h"

namespace csis::stateserver {

int GroupSync::run(const std::function<int()> &sync)
{
    std::unique_lock guard(m_mutex);
    const std::uint64_t ticket = ++m_requested;
    m_finished.wait(guard, [&] { return m_covered >= ticket || !m_isRunning; });
    if (m_covered >= ticket)
        return 0;
    if (m_error != 0)
        return m_error;
    const std::uint64_t covering = m_requested;
    m_isRunning = true;
    guard.unlock();
    const int error = sync();
    guard.lock();
    m_isRunning = false;
    m_error = error;
    if (error == 0)
        m_covered = covering;
    guard.unlock();
    m_finished.notify_all();
    return error;
}

} // namespace csis::stateserver
