// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/steps.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/runningstep.h"

#include <QEventLoop>

#include <list>

using namespace Qt::StringLiterals;

namespace csis::runs {

StepRunner::StepRunner(Events &events, const RunFolder &folder, Console console, QObject *parent)
    : QObject(parent), m_events(events), m_folder(folder), m_console(std::move(console))
{
}

process::Outcome StepRunner::run(const PlannedStep &step)
{
    if (!step.work)
        return runAll({step}).first();
    QElapsedTimer clock;
    clock.start();
    begin(step);
    const Result<int> code = step.work();
    const process::Outcome outcome{.exitCode = code.value_or(1), .message = code ? QString() : code.error().message};
    end(step, outcome.exitCode, clock.elapsed(), outcome.message, code ? Advice() : code.error().advice);
    return outcome;
}

QList<process::Outcome> StepRunner::runAll(const QList<PlannedStep> &steps)
{
    // Each AWS provider process takes several hundred megabytes.
    constexpr int parallelSteps = 4;
    QList<process::Outcome> outcomes(steps.size(), {.kind = process::Outcome::Kind::Stopped});
    std::list<RunningStep> started;
    QEventLoop loop;
    int active = 0;
    const std::function<void(qsizetype)> start = [&](qsizetype i) {
        RunningStep &running = started.emplace_back(steps[i], m_events, m_console, m_opened, steps.size() > 1);
        connect(this, &StepRunner::stopRequested, &running, &RunningStep::stop);
        connect(&running, &RunningStep::finished, &loop, [&, i](const process::Outcome &outcome, const QString &reason) {
            if (steps[i].repeats && steps[i].repeats(QString::fromUtf8(contentsOf(m_folder.log(steps[i].id))), !outcome.ok()) && !m_stopped)
                return start(i);
            outcomes[i] = outcome;
            end(steps[i], outcome.exitCode, outcome.milliseconds, reason, outcome.advice);
            --active;
            loop.quit();
        });
        running.start(m_folder.log(steps[i].id), m_quiet, m_providers);
    };
    for (qsizetype i = 0; i < steps.size() && !m_stopped; ++i) {
        ++active;
        begin(steps[i]);
        start(i);
        while (active == parallelSteps)
            loop.exec();
    }
    while (active > 0)
        loop.exec();
    return outcomes;
}

void StepRunner::skip(const PlannedStep &step, const QString &reason)
{
    m_events.send(events::StepFinished{.step = step.id, .skipped = reason});
}

void StepRunner::begin(const PlannedStep &step)
{
    m_events.send(events::StepStarted{step.id});
}

void StepRunner::end(const PlannedStep &step, int exit, qint64 milliseconds, const QString &reason, const Advice &advice)
{
    m_events.send(events::StepFinished{step.id, exit, milliseconds, reason, {}, advice});
}

void StepRunner::stop()
{
    m_stopped = true;
    Q_EMIT stopRequested();
}

} // namespace csis::runs
