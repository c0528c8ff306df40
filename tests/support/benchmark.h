// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QElapsedTimer>
#include <QTest>

#include <algorithm>

// A benchmark fails by a ratio to a baseline of the same run, so the computer's speed does not decide. A goal
// in absolute units is only reported.
namespace csis::test {

/// Whether a functional test runs as the benchmark that csis_test(BENCH) registers.
inline bool isBenchmark()
{
    return qEnvironmentVariableIsSet("CSIS_BENCH");
}

/// The milliseconds of the fastest of some calls. Other work on the computer can only make a call slower.
double bestTime(const auto &work, int calls = 3)
{
    double best = std::numeric_limits<double>::max();
    for (int i = 0; i < calls; ++i) {
        QElapsedTimer clock;
        clock.start();
        work();
        best = std::min(best, double(clock.nsecsElapsed()) / 1e6);
    }
    return best;
}

inline void reportGoal(const char *what, double figure, double goal, const char *unit = "ms")
{
    qInfo("GOAL %s: %s: %.2f %s (goal %g)", figure <= goal ? "met" : "MISSED", what, figure, unit, goal);
}

inline void checkRatio(const char *what, double figure, double baseline, double limit)
{
    qInfo("RATIO %s: %.2f / %.2f = %.2f (limit %g)", what, figure, baseline, figure / baseline, limit);
    QVERIFY2(figure <= baseline * limit, what);
}

/// Runs `work(size)`. A benchmark also fails if its time grows much faster than the size.
void checkGrowth(int size, const auto &work)
{
    work(size);
    if (isBenchmark())
        checkRatio("to a tenth of the size", bestTime([&] { work(size); }),
                   bestTime([&] { work(size / 10); }), 30);
}

} // namespace csis::test
