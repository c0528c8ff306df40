// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/planchecks.h"
#include "workers/instances/oktaregistrations.h"
#include "workers/instances/terminationprotection.h"
#include "workers/pipeline/applyaudit.h"
#include "workers/pipeline/applyrecorder.h"
#include "workers/pipeline/approvals.h"
#include "workers/pipeline/reviewedrun.h"
#include "workers/pipeline/rootpass.h"
#include "workers/pipeline/rootshortcuts.h"
#include "workers/pipeline/testedprovider.h"

#include <list>

namespace csis::runs {

/// A generated root module in a run of its project. It adds side effects, the account check and meta-state.
class ProjectRoot : public ReviewedRun
{
public:
    /// `sibling` is an initialized working copy whose providers can be reused.
    ProjectRoot(Checkout &checkout, const Decided &decided, const PlannedRoot &planned, Applied &applied,
                Approvals &approvals, TestedProvider &provider, QString sibling);

    const lifecycle::Root &root() const { return m_root; }
    bool hasEffect(events::EffectKind kind) const
    {
        return std::ranges::contains(m_gate.sideEffects, kind, &events::SideEffect::kind);
    }
    /// Whether applying the plan changes what instances read about a storage.
    bool changesOutputOf(const QString &storage) const;
    /// Whether it failed in carrying out an approved change, which need not hold up the other items.
    bool hasFailedAtItem() const { return m_hasFailedAtItem; }

    /// Whether its plan relies on a role that the plan of the account has yet to create.
    bool needsPromisedRole() const { return m_needsPromisedRole; }

    /// Whether it has no work before its apply, and none that another root module has to wait for.
    bool canApplyBesideOthers() const;

    /// Decides whether the plan or its refresh can be left out. Call it after prepare(). `others` are the
    /// root modules of the run so far.
    void findShortcut(const std::list<ProjectRoot> &others);
    bool needsPlan() const { return m_shortcut != events::Skipped::What::Plan; }
    /// Reports the shortcut, if there is one, and ends a root module that needs no plan.
    void takeShortcut();

    /// Leaves items out of the run. Call it before the plan.
    void leaveOut(const QStringList &names) { m_pass.postponed = names; }
    /// Gets the approval of the whole plan, and applies all but these items. runRest() then does those.
    void applyAllBut(const QStringList &names);

private:
    Result<QString> workingCopy(const PlannedStep &step) override;
    QString reasonToSkip(const PlannedStep &step) const override;
    Result<void> beforeStep(PlannedStep &step) override;
    Result<void> afterStep(const PlannedStep &step, const process::Outcome &outcome) override;
    void readGateResult(const process::Outcome &outcome) override;
    QList<gate::Block> reviewPlan() override;
    Result<void> checkStillCurrent() override;
    Result<void> record() override;

    operations::PlanChecks checks() const;
    void sendNotesOfPlan() const;
    /// Nothing if it cannot be read without OpenTofu.
    std::optional<QByteArray> currentState() const;
    bool isVerified() const;
    QList<gate::Block> duplicates() const;
    Result<void> guardStep(const PlannedStep &step);
    void explainFailedPlan(int exitCode) const;
    void readSideEffects(const PlannedStep &step, const process::Outcome &outcome);
    void goOnAfter(const PlannedStep &step, bool succeeded);
    void noteFinishedItems();
    Result<void> recordOutcome();
    void dropReceipts() const;
    Result<void> checkEphemerals() const;

    const Decided &m_decided;
    Applied &m_applied; ///< each step that changes something adds to it
    Approvals &m_approvals;
    TestedProvider &m_provider;
    const lifecycle::Root &m_root;
    QString m_sibling;
    RootPass m_pass{m_checkout, m_root};
    ApplyRecorder m_recorder;
    ApplyAudit m_audit{m_checkout, m_decided, m_root.name};
    RootShortcuts m_shortcuts;
    RootShortcuts::Shortcut m_shortcut;
    gate::DetailedPlan m_appliedPlan;
    QString m_applyStep;
    std::optional<ApplyRecorder::Outcome> m_outcome;
    TerminationProtection m_termination;
    OktaRegistrations m_registrations;
    bool m_hasFailedAtItem = false;
    bool m_needsPromisedRole = false;
    bool m_hasGranted = false;
    bool m_hasSentUpdates = false;
    bool m_isChecked = false;     ///< the current plan, under the lease
    bool m_isPlanApplied = false; ///< so that the state is no longer the planned one
};

} // namespace csis::runs
