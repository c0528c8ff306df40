// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QDeadlineTimer>

#include <functional>
#include <mutex>
#include <thread>

namespace csis::stateserver {

/// Runs a probe every second on its own thread, so that busy workers cannot delay it. A probe that is overdue
/// counts as a failure.
class HealthMonitor
{
public:
    explicit HealthMonitor(std::function<Result<void>()> probe);

    /// The result of the last probe, or "store.overdue". Does not block.
    Result<void> status() const;

private:
    void run(const std::stop_token &stop);

    std::function<Result<void>()> m_probe;
    mutable std::mutex m_mutex;
    Result<void> m_last;
    QDeadlineTimer m_due{QDeadlineTimer::Forever};
    std::jthread m_thread; ///< last, so that it stops before the members it uses are destroyed
};

} // namespace csis::stateserver
