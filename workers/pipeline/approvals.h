// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accessrevoker.h"
#include "workers/pipeline/applied.h"

namespace csis::runs {

/// The conditions that a run of a project adds to each approval.
class Approvals
{
public:
    Approvals(Checkout &checkout, const Decided &decided, const Applied &soFar, AccessRevoker &revoker)
        : m_checkout(checkout), m_decided(decided), m_soFar(soFar), m_revoker(revoker),
          m_accounts(decided.observed.accounts)
    {
    }

    /// How a plan differs from the file of --approved. `root` is its parent step.
    QList<gate::Block> unreviewedBlocks(const events::Step &root, const gate::PlanTerms &terms,
                                        const events::Gate &gate, const QString &planJson) const;
    /// What follows each approval, because a question can stay open for hours. `check` may add conditions.
    Result<void> confirm(const lifecycle::Root &root, const std::function<Result<void>()> &check = {});
    /// Fails unless the user is still signed in to the account of the plans.
    Result<void> checkAccount(const QString &runtime, const QString &root);
    /// As STS last reported it.
    QString accountOf(const QString &runtime) const { return m_accounts.value(runtime); }

private:
    Result<void> saveUuid();

    Checkout &m_checkout;
    const Decided &m_decided;
    const Applied &m_soFar;
    AccessRevoker &m_revoker;
    AccountIds m_accounts;
};

} // namespace csis::runs
