// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/applyrecorder.h"
#include "workers/runs/planreview.h"

#include <QElapsedTimer>

namespace csis::runs {

/// Takes one root module through its steps. The caller runs the commands, so that it can run those of several
/// at once.
class RootRun
{
public:
    enum class Status { Ok, Failed, Refused, Declined, Skipped };

    RootRun(RunContext &context, const PlannedRoot &planned);

    const lifecycle::Root &root() const { return *m_planned.root; }
    Status status() const { return m_status; }
    const QString &folder() const { return m_folder; }

    /// Runs everything before the plan. `sibling` is an initialized working copy whose providers can be
    /// reused.
    void prepare(const QString &sibling);
    /// The next step, if it is of this kind and has to run. Pass its outcome to finishStep().
    std::optional<PlannedStep> beginStep(lifecycle::StepKind kind);
    void finishStep(const process::Outcome &outcome);
    /// Asks for approval and runs everything after the gate.
    void apply();
    /// Leaves a gated plan unapplied.
    void skipApply();
    /// Records the result and reports the end of the root module.
    void close();

private:
    std::optional<lifecycle::StepKind> nextKind() const;
    void runStep(lifecycle::StepKind kind);
    QString reasonToSkip(lifecycle::StepKind kind, const PlannedStep &step) const;
    bool approve();
    bool isStillCurrent();
    void record();
    void dropReceipts() const;
    bool ephemeralsPassed();

    RunContext &m_context;
    const PlannedRoot &m_planned;
    ApplyRecorder m_recorder;
    std::optional<PlanReview> m_review;
    std::optional<ApplyRecorder::Outcome> m_outcome;
    QElapsedTimer m_clock;
    QString m_folder;
    qsizetype m_next = 0;
    Status m_status = Status::Ok;
};

} // namespace csis::runs
