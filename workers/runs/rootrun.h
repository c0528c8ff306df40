// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/detailedplan.h"
#include "workers/runs/runsession.h"

namespace csis::runs {

/// The steps of one root module.
struct RootSteps
{
    PlannedStep parent;
    QList<PlannedStep> steps;
    QString planFile = QStringLiteral("tfplan");

    RootSteps(const QString &lifecycle, const QString &root, const QString &phase = {});
    /// Numbers a step and makes it a child of `parent`.
    PlannedStep describe(const terraform::Step &step, const process::Command &command);
    /// The parent and its steps, for the event `plan-of-run`.
    QList<events::Step> announced() const;

private:
    int m_count = 0;
};

/// Takes one root module through plan, gate, approval and apply. Nothing is applied unless the gate passed
/// this very plan file and the user approved it; a subclass can only add conditions. A caller can run the
/// commands itself, in order to run those of several root modules at once.
class RootRun
{
public:
    enum class Status { Ok, Failed, Refused, Declined, Skipped };

    RootRun(RunSession &session, RootSteps steps);
    virtual ~RootRun() = default;
    Q_DISABLE_COPY_MOVE(RootRun)

    Status status() const { return m_status; }
    const QString &name() const { return m_steps.parent.root; }
    const QString &folder() const { return m_folder; }
    bool hasChanges() const { return !m_gate.unchanged; }

    /// Runs everything before the plan.
    void prepare();
    /// The next step, if it is of this kind and has to run. Pass its outcome to finishStep().
    std::optional<PlannedStep> beginStep(events::StepKind kind);
    void finishStep(const process::Outcome &outcome);
    /// Runs the steps before the next one of this kind.
    void runUntil(events::StepKind end);
    /// Runs everything before the approval.
    void runToApproval();
    /// Asks for the approval of the gated plan, unless it has one. Returns whether it has.
    bool requireApproval();

    /// Runs the remaining steps, and asks for approval before the first that changes anything.
    void runRest();
    /// The same, but stops where another pass begins.
    void runPass();
    /// Leaves a gated plan unapplied. The default reason is that another root module did not succeed.
    void skipApply(const QString &reason = {});
    /// Records the result and reports the end of the root module.
    void close();
    /// All of the above, for a root module that runs by itself.
    Status run();
    void announce() const { m_session.events.send(events::StepsPlanned{m_steps.announced()}); }

protected:
    /// The directory in which the step runs.
    virtual Result<QString> workingCopy(const PlannedStep &step) = 0;
    /// Why the step is not needed. By default, a plan without changes is not applied.
    virtual QString reasonToSkip(const PlannedStep &step) const;
    /// An error fails the root module. The step may be changed.
    virtual Result<void> beforeStep(PlannedStep &) { return {}; }
    virtual Result<void> afterStep(const PlannedStep &, const process::Outcome &) { return {}; }
    /// Fills m_gate and m_terms after the gate step. By default, from the files that `gate-plan` wrote, which
    /// also give m_gatedPlan. The root module fails unless m_gate has passed then.
    virtual void readGateResult(const process::Outcome &outcome);
    /// Called when a plan has passed the gate and its side effects are listed. Any block rejects it.
    virtual QList<gate::Block> reviewPlan() { return {}; }
    /// Called before the question. Anything but Ok ends the root module with that status.
    virtual Status checkPlan() { return Status::Ok; }
    /// Called after the approval, because a question can stay open for hours.
    virtual Result<void> checkStillCurrent() = 0;
    /// Called last, whatever the status.
    virtual Result<void> record() { return {}; }

    /// Ends a root module that needs no plan.
    void skipRest(const QString &reason);
    /// Goes back to the plan, even after a failed step. The new plan needs no approval of its own if it only
    /// does what the approved one would have done.
    void startNextPass();
    bool isWithinApproval() const;
    void setStatus(Status status);

    /// Fails the root module. A file of the review that cannot be read must never look like an empty one.
    void rejectUnreadable(const QString &file);
    /// A file of this pass in the run's folder.
    QString runFile(const QString &suffix) const;
    /// The plan's JSON in plaintext, which `gate-plan` writes.
    QString planJsonPath() const;
    /// What an approval covers: the plan and its side effects.
    std::optional<gate::PlanTerms> approvalTerms() const;
    bool hasSkippedApply() const { return m_hasSkippedApply; }

    RunSession &m_session;
    RootSteps m_steps;
    events::Gate m_gate;
    std::optional<gate::PlanTerms> m_terms;
    gate::DetailedPlan m_gatedPlan; ///< in plaintext

private:
    std::optional<events::StepKind> nextKind() const;
    void runStep(events::StepKind kind);
    QString planDigest() const;
    void finishReview();
    void announceGate() const;
    Status approve();
    bool confirm() const;

    QElapsedTimer m_clock;
    QString m_folder;
    QString m_digest; ///< of the plan file that the gate evaluated
    QString m_skipReason;
    qsizetype m_next = 0;
    int m_pass = 1;
    std::optional<gate::PlanTerms> m_approvedTerms;
    bool m_isApproved = false; ///< the plan with m_digest
    bool m_hasSkippedApply = false;
    Status m_status = Status::Ok;
};

} // namespace csis::runs
