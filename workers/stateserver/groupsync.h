// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>

namespace csis::stateserver {

/// Lets threads that changed the same directory share one sync of it. A caller is covered only by a sync that
/// started after its call, because an earlier one may have missed its change.
class GroupSync
{
public:
    /// `sync` returns 0 or an errno value, and so does this. A failure is final: the system may have dropped
    /// the changes, so a later sync proves nothing.
    int run(const std::function<int()> &sync);

private:
    std::mutex m_mutex;
    std::condition_variable m_finished;
    std::uint64_t m_requested = 0;
    std::uint64_t m_covered = 0;
    bool m_isRunning = false;
    int m_error = 0;
};

} // namespace csis::stateserver
