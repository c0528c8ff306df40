// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QApplication>
#include <QElapsedTimer>
#include <QMap>
#include <QTimer>

namespace csis::test {

/// How long the event loop was away, measured from inside by a timer that wants to fire every millisecond.
class LoopWatch : public QObject
{
public:
    LoopWatch();

    struct Gap {
        double wall = 0;   ///< milliseconds between two turns
        double work = 0;   ///< of those, this thread was at work
        double queued = 0; ///< of those, it could have been but got no processor
        /// What the gap would have been on a machine with nothing else to do: work, and waiting for locks and the disk.
        double own() const { return wall - queued; }
    };
    void restart();
    Gap longest() const;
    /// What the limit is for: the longest gap. On a busy machine, where this thread waits for a processor, or for a lock
    /// of another that does, the longest work.
    double judged() const { return isQuiet() ? longest().wall : longestWork(); }
    bool isQuiet() const;
    double longestWork() const;

private:
    void tick();

    QTimer m_timer;
    QElapsedTimer m_since;
    double m_workedUntil = 0;
    double m_queuedUntil = 0;
    QList<Gap> m_gaps;
};

/// Lets the event loop turn for a while, and asks it nothing in between: QTest::qWait() sleeps outside of the loop.
void turnFor(int milliseconds);

/// Milliseconds that this thread has waited for a processor; 0 where the system does not tell.
double queuedMilliseconds();

/// Milliseconds of processor time that this thread has used.
double threadMilliseconds();

/// Milliseconds since the machine's start; comparable between processes.
double monotonicMilliseconds();

/// The value below which `share` of the values lie.
double percentile(QList<double> values, double share);

} // namespace csis::test
