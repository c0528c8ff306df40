// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/healthmonitor.h"

#include <condition_variable>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

constexpr std::chrono::seconds probeInterval(1);
constexpr std::chrono::seconds probeDeadline(5);

} // namespace

HealthMonitor::HealthMonitor(std::function<Result<void>()> probe)
    : m_probe(std::move(probe)), m_last(m_probe()),
      m_thread([this](const std::stop_token &stop) { run(stop); })
{
}

Result<void> HealthMonitor::status() const
{
    const std::lock_guard guard(m_mutex);
    if (m_due.hasExpired())
        return failure(u"store.overdue"_s,
                       u"the store has not responded for %1 seconds"_s.arg(probeDeadline.count()));
    return m_last;
}

void HealthMonitor::run(const std::stop_token &stop)
{
    std::condition_variable_any sleeper;
    std::unique_lock guard(m_mutex);
    while (!sleeper.wait_for(guard, stop, probeInterval, [&stop] { return stop.stop_requested(); })) {
        m_due = QDeadlineTimer(probeDeadline);
        guard.unlock();
        Result<void> result;
        try {
            result = m_probe();
        } catch (const std::bad_alloc &) {
            result = failure(u"server.memory"_s, u"the system is out of memory"_s);
        }
        guard.lock();
        m_last = std::move(result);
        m_due = QDeadlineTimer(QDeadlineTimer::Forever);
    }
}

} // namespace csis::stateserver
