// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/runstate.h"

#include <QCoreApplication>

#include <algorithm>

#include "core/events/notices.h"

using namespace Qt::StringLiterals;

namespace csis::run {
namespace {

constexpr int gateRefused = 3; // exit code of a gate that says no

using namespace events;

StepState outcome(const StepFinished &finished)
{
    if (finished.skipped)
        return StepState::Skipped;
    if (finished.exit == gateRefused)
        return StepState::Refused;
    return finished.exit.value_or(0) == 0 ? StepState::Ok : StepState::Failed;
}

struct Applier {
    RunState &state;
    QDateTime at;

    StepRow *row(const QString &step) const
    {
        const auto it = state.index.constFind(step);
        return it == state.index.cend() ? nullptr : &state.steps[*it];
    }
    // A step that was not announced still gets its row.
    StepRow &rowOrNew(const QString &step) const
    {
        if (StepRow *known = row(step))
            return *known;
        StepRow added;
        added.planned.id = step;
        added.planned.title = step;
        state.index.insert(step, state.steps.size());
        state.steps.append(added);
        return state.steps.last();
    }

    void take(const RunStarted &started) const
    {
        state.started = started;
        state.startedAt = at;
        state.phase = RunState::Phase::Running;
    }
    void take(const StepsPlanned &plan) const
    {
        for (const events::Step &step : plan.steps) {
            rowOrNew(step.id).planned = step;
            if (state.index.contains(step.parent))
                state.groups.insert(step.parent);
        }
    }
    void take(const StepStarted &started) const
    {
        StepRow &step = rowOrNew(started.step);
        step.state = StepState::Running;
        step.started = at;
    }
    void take(const StepFinished &finished) const
    {
        StepRow &step = rowOrNew(finished.step);
        step.state = outcome(finished);
        step.exit = finished.exit.value_or(0);
        step.reason = finished.skipped.value_or(finished.reason);
        step.seconds = finished.duration ? double(*finished.duration) / 1000 : -1;
        if (step.seconds < 0 && step.started.isValid())
            step.seconds = double(step.started.msecsTo(at)) / 1000;
    }
    void take(const Plan &plan) const { state.plans.insert(plan.root, plan); }
    void take(const Note &note) const
    {
        if (isOfKind(note, Notice::AccountIdAdded))
            state.editedDigest = note.arguments.value(QStringLiteral("digest"));
    }
    void take(const Ask &asked) const { state.asked = asked; }
    void take(const Stopping &stopping) const
    {
        state.stopStage = stopping.how;
        state.phase = RunState::Phase::Stopping;
    }
    void take(const RunFinished &finished) const
    {
        state.finished = finished;
        state.finishedAt = at;
        state.asked.reset();
    }
    void take(const Incompatible &incompatible) const { state.incompatible = incompatible.version; }
};

} // namespace

QString stepStateWord(StepState state)
{
    switch (state) {
    case StepState::Waiting: return QCoreApplication::translate("csis::run", "waiting");
    case StepState::Running: return QCoreApplication::translate("csis::run", "running");
    case StepState::Ok: return QCoreApplication::translate("csis::run", "done");
    case StepState::Failed: return QCoreApplication::translate("csis::run", "failed");
    case StepState::Refused: return QCoreApplication::translate("csis::run", "blocked");
    case StepState::Skipped: return QCoreApplication::translate("csis::run", "skipped");
    case StepState::Stopped: return QCoreApplication::translate("csis::run", "stopped");
    }
    return {};
}

void RunState::apply(const events::Event &event)
{
    if (id.isEmpty())
        id = event.run;
    QDateTime at = QDateTime::fromString(event.time, Qt::ISODateWithMs);
    if (!at.isValid())
        at = finishedAt.isValid() ? finishedAt : startedAt;
    const Applier applier{*this, at};
    deliver(event, applier);
}

void RunState::childEnded(int code, bool byUser)
{
    phase = Phase::Finished;
    exitCode = code;
    endedByUser = byUser;
    asked.reset();
    for (StepRow &step : steps) {
        if (step.state == StepState::Running)
            step.state = byUser ? StepState::Stopped : StepState::Failed;
    }
}

std::optional<double> RunState::remaining(const QDateTime &now) const
{
    double left = 0;
    for (const StepRow &step : steps) {
        if (groups.contains(step.planned.id) || (step.state != StepState::Waiting && step.state != StepState::Running))
            continue;
        const auto usual = expected.constFind(step.planned.id);
        if (usual == expected.cend())
            return std::nullopt;
        const double gone = step.state == StepState::Running && step.started.isValid() ? double(step.started.msecsTo(now)) / 1000 : 0;
        left += std::max(0.0, *usual - gone);
    }
    return steps.isEmpty() ? std::nullopt : std::optional(left);
}

int RunState::done() const
{
    return int(std::ranges::count_if(steps, [this](const StepRow &step) {
        return !groups.contains(step.planned.id) && step.state != StepState::Waiting && step.state != StepState::Running;
    }));
}

const StepRow *RunState::running() const
{
    const auto it = std::ranges::find_if(steps, [this](const StepRow &step) {
        return step.state == StepState::Running && !groups.contains(step.planned.id);
    });
    return it == steps.cend() ? nullptr : &*it;
}

} // namespace csis::run
