// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/shell/loopwatch.h"

#include <QEventLoop>
#include <QFile>
#include <QMetaEnum>
#include <QThread>

#include <algorithm>
#include <ctime>

using namespace Qt::StringLiterals;

namespace csis::test {
namespace {

constexpr double busyShare = 0.01;
constexpr double remembered = 4; // milliseconds; what is shorter is no trouble

double milliseconds(clockid_t clock)
{
    timespec now{};
    ::clock_gettime(clock, &now);
    return double(now.tv_sec) * 1e3 + double(now.tv_nsec) / 1e6;
}

} // namespace

double threadMilliseconds()
{
    return milliseconds(CLOCK_THREAD_CPUTIME_ID);
}

double monotonicMilliseconds()
{
    return milliseconds(CLOCK_MONOTONIC);
}

void turnFor(int milliseconds)
{
    QEventLoop loop;
    QTimer::singleShot(milliseconds, Qt::PreciseTimer, &loop, &QEventLoop::quit);
    loop.exec();
}

double queuedMilliseconds()
{
    static thread_local QFile statistics(u"/proc/thread-self/schedstat"_s);
    if (!statistics.isOpen() && !statistics.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return 0;
    statistics.seek(0);
    return statistics.read(128).split(' ').value(1).toDouble() / 1e6; // nanoseconds: run, waited, number of turns
}

double percentile(QList<double> values, double share)
{
    std::ranges::sort(values);
    return values.isEmpty() ? 0 : values.at(std::min(values.size() - 1, qsizetype(double(values.size()) * share)));
}

LoopWatch::LoopWatch()
{
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &LoopWatch::tick);
    restart();
    m_timer.start(1);
}

void LoopWatch::tick()
{
    const double worked = threadMilliseconds();
    const double queued = queuedMilliseconds();
    m_gaps.append({double(m_since.nsecsElapsed()) / 1e6, worked - m_workedUntil, queued - m_queuedUntil});
    m_workedUntil = worked;
    m_queuedUntil = queued;
    m_since.start();
}

void LoopWatch::restart()
{
    m_gaps.clear();
    m_workedUntil = threadMilliseconds();
    m_queuedUntil = queuedMilliseconds();
    m_since.start();
}

LoopWatch::Gap LoopWatch::longest() const
{
    return m_gaps.isEmpty() ? Gap() : *std::ranges::max_element(m_gaps, {}, &Gap::wall);
}

double LoopWatch::longestWork() const
{
    return m_gaps.isEmpty() ? 0 : std::ranges::max_element(m_gaps, {}, &Gap::work)->work;
}

bool LoopWatch::isQuiet() const
{
    double wall = 0;
    double queued = 0;
    for (const Gap &gap : m_gaps) {
        wall += gap.wall;
        queued += gap.queued;
    }
    return queued < wall * busyShare;
}

} // namespace csis::test
