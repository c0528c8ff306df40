// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/approvals.h"
#include "workers/pipeline/reviewedrun.h"
#include "workers/pipeline/testedprovider.h"
#include "workers/team/backendguard.h"

#include <list>

namespace csis::runs {

/// The root module of an account, in an apply or in `bootstrap`. It holds a lease while it is applied, and
/// records the account's settings.
class AccountRoot : public ReviewedRun
{
public:
    /// The survey must have written its root module.
    AccountRoot(Checkout &checkout, const Decided &decided, const AccountChange &change, Approvals &approvals,
                TestedProvider &provider);
    static RootSteps stepsOf(const Checkout &checkout, const AccountSurvey &survey, const QString &name);

    /// An institution may deny budgets, and the project works without one.
    bool hasFailedOnlyAtBudget() const { return m_hasFailedOnlyAtBudget; }
    /// What a failed step printed.
    const QString &failureLog() const { return m_failureLog; }

    /// Whether the run has an approval file, and that has no plan for this account.
    bool isUnreviewed() const;

private:
    Result<QString> workingCopy(const PlannedStep &step) override { return step.process.folder; }
    Result<void> checkStillCurrent() override;
    Result<void> beforeStep(PlannedStep &step) override;
    Result<void> afterStep(const PlannedStep &step, const process::Outcome &outcome) override;
    void readGateResult(const process::Outcome &outcome) override;
    QList<gate::Block> reviewPlan() override;
    Result<void> record() override;

    QList<gate::Block> policyBlocks() const;
    QList<gate::Block> networkBlocks() const;
    QList<gate::Block> unverifiedBlocks() const;

    const Decided &m_decided;
    Approvals &m_approvals;
    TestedProvider &m_provider;
    const AccountSurvey &m_survey;
    std::list<BackendGuard> m_backends;
    QString m_failureLog;
    bool m_hasFailedOnlyAtBudget = false;
    bool m_isRecorded;
};

/// Records the settings that a survey has found in effect, or that its plan has put there.
Result<void> recordSurvey(Checkout &checkout, const QString &commit, const AccountSurvey &survey,
                          bool hasBudget = true);

/// The changes that the plan of a survey makes, by their YAML keys.
QList<SettingChange> plannedChanges(const Checkout &checkout, const AccountSurvey &survey);

/// What to ask an administrator for, after AWS has denied a request with this `cause`.
Error deniedAccountChange(const QString &cause, bool isOnlyBudget = false);

} // namespace csis::runs
