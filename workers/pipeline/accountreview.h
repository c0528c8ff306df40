// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accountroot.h"

namespace csis::runs {

/// The accounts in a project's run. An account gets a plan only if the readiness check or its record shows a
/// difference, so that other runs need neither its time nor its permissions. `bootstrap` always plans its
/// account.
class AccountReview
{
public:
    explicit AccountReview(RunContext &run) : m_run(run) {}

    /// Looks for what the accounts lack. It blocks at once only if the backends cannot be read.
    StageResult check();

    /// Blocks a run whose account lacks something that a later root module needs and that no plan adds.
    StageResult requireReadiness();

    /// Writes the root module of each account that has to change.
    StageResult prepare();

    void plan();

    /// Applies the plans that the other root modules rely on.
    void apply();

    /// Applies the plans that take endpoints away, which had to wait for the instances.
    void close(bool areInstancesApplied);

    /// Whether the other root modules must not be applied.
    bool holdsUpRun() const { return m_holdsUpRun; }

    /// The root modules that create a state bucket.
    QStringList stateProviders() const;

    /// The closing lines of `bootstrap`, once its plan is done.
    Result<QString> concludeBootstrap();

private:
    /// The work on one runtime's account.
    struct Account
    {
        QString runtime;
        QString name;
        bool launches = false; ///< the run applies instances there
        bool mayChange = false;
        QList<live::Shortfall> repairs = {}; ///< those that its plan is to remove
        std::optional<live::RoleFacts> roles = {};
        std::unique_ptr<AccountSurvey> survey = {};
        std::unique_ptr<AccountRoot> root = {}; ///< null once it is closed
        bool isLate = false;                    ///< it is applied after the other root modules
        bool hasChanges = false;                ///< this and the next: of its plan, once that is closed
        bool hasFailedOnlyAtBudget = false;
    };

    const model::AwsRuntime &runtimeOf(const Account &account) const;
    bool canRepair(const live::Shortfall &shortfall) const;
    StageResult surveyForBootstrap(const BootstrapOptions &options);
    void addAbsentRoles(Account &account) const;
    Result<void> surveyIfNeeded(Account &account);
    Result<void> writeRoot(Account &account);
    Result<void> recordUnchanged(const Account &account);
    void announce(const Account &account);
    bool isNeeded(const Account &account) const;
    void finish(Account &account);
    void leaveUnreviewed(Account &account);
    void conclude(Account &account);
    Error bootstrapFailure(const Account &account, const AccountRoot &root) const;
    void giveUp(Account &account, const Error &cause, bool isOnlyBudget = false);
    void report(const Account &account, live::Shortfall shortfall);

    RunContext &m_run;
    std::list<Account> m_accounts;
    QList<live::Shortfall> m_blocking;
    QString m_whyAllIsKept; ///< by the removal of `destroy`
    bool m_holdsUpRun = false;
};

} // namespace csis::runs
