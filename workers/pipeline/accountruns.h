// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accountreadiness.h"
#include "workers/pipeline/accountroot.h"

namespace csis::runs {

/// Plans and applies the root modules of the accounts in a project's run.
class AccountRuns
{
public:
    AccountRuns(Checkout &checkout, const Decided &decided, Applied &applied, Approvals &approvals,
                TestedProvider &provider);

    void plan();
    /// Applies the plans that the other root modules rely on. `needsNewRole` says that one of those has
    /// passed the gate only because of a promised role.
    void apply(bool needsNewRole);
    /// Applies the plans that take endpoints away, which had to wait for the instances.
    void close(bool areInstancesApplied);

    /// Whether the other root modules must not be applied.
    bool holdsUpRun() const { return m_holdsUpRun; }
    /// The root modules that create a state bucket.
    QStringList stateProviders() const;

private:
    struct Account : AccountChange
    {
        std::unique_ptr<AccountRoot> root; ///< null once it is closed
    };

    void finish(Account &account);
    void leaveUnreviewed(Account &account);
    void conclude(Account &account);
    void giveUp(const Account &account, const Error &cause, bool isOnlyBudget = false);

    Checkout &m_checkout;
    Applied &m_applied;
    std::list<Account> m_accounts;
    bool m_needsNewRole = false;
    bool m_holdsUpRun = false;
};

} // namespace csis::runs
