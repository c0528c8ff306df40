// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/steps.h"
#include "workers/runs/runningstep.h"

#include <QEventLoop>

#include <list>

using namespace Qt::StringLiterals;

namespace csis::runs {

QJsonObject PlannedStep::json() const
{
    QJsonObject object{{u"id"_s, id}, {u"title"_s, title}};
    const std::pair<QString, QString> more[] = {{u"parent"_s, parent}, {u"lifecycle"_s, lifecycle}, {u"root"_s, root}, {u"phase"_s, phase},
                                                {u"command"_s, command.program.isEmpty() ? QString() : command.line()},
                                                {u"why"_s, why}};
    for (const auto &[key, value] : more) {
        if (!value.isEmpty())
            object.insert(key, value);
    }
    return object;
}

StepRunner::StepRunner(Events &events, const RunFolder &folder, Console console, QObject *parent)
    : QObject(parent), m_events(events), m_folder(folder), m_console(std::move(console))
{
}

process::Outcome StepRunner::run(const PlannedStep &step)
{
    return runAll({step}).first();
}

QList<process::Outcome> StepRunner::runAll(const QList<PlannedStep> &steps)
{
    // Each AWS provider process takes several hundred megabytes.
    constexpr int parallelSteps = 4;
    QList<process::Outcome> outcomes(steps.size(), {.kind = process::Outcome::Kind::Stopped});
    std::list<RunningStep> started;
    QEventLoop loop;
    int active = 0;
    for (qsizetype i = 0; i < steps.size() && !m_stopped; ++i) {
        RunningStep &running = started.emplace_back(steps[i], m_events, m_console, m_opened, steps.size() > 1);
        connect(this, &StepRunner::stopRequested, &running, &RunningStep::stop);
        connect(&running, &RunningStep::finished, &loop, [&, i](const process::Outcome &outcome, const QString &reason) {
            outcomes[i] = outcome;
            end(steps[i], outcome.exitCode, outcome.milliseconds, reason);
            --active;
            loop.quit();
        });
        ++active;
        begin(steps[i]);
        running.start(m_folder.log(steps[i].id), m_quiet);
        while (active == parallelSteps)
            loop.exec();
    }
    while (active > 0)
        loop.exec();
    return outcomes;
}

void StepRunner::progress(const PlannedStep &step, qsizetype done, qsizetype total, const QString &what)
{
    m_events.send(u"progress"_s, {{u"step"_s, step.id}, {u"done"_s, done}, {u"total"_s, total}, {u"what"_s, what}});
}

void StepRunner::skip(const PlannedStep &step, const QString &reason)
{
    m_events.send(u"step-finished"_s, {{u"step"_s, step.id}, {u"skipped"_s, reason}});
}

void StepRunner::begin(const PlannedStep &step)
{
    m_events.send(u"step-started"_s, {{u"step"_s, step.id}});
}

void StepRunner::end(const PlannedStep &step, int exit, qint64 milliseconds, const QString &reason)
{
    QJsonObject fields{{u"step"_s, step.id}, {u"exit"_s, exit}, {u"duration"_s, milliseconds}};
    if (!reason.isEmpty())
        fields.insert(u"reason"_s, reason);
    m_events.send(u"step-finished"_s, fields);
}

void StepRunner::stop()
{
    m_stopped = true;
    Q_EMIT stopRequested();
}

} // namespace csis::runs
