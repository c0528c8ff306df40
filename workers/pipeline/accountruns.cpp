// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/accountruns.h"

#include "core/base/remedies.h"
#include "core/live/refusals.h"
#include "workers/pipeline/accountchanges.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

AccountRuns::AccountRuns(Checkout &checkout, const Decided &decided, Applied &applied, Approvals &approvals,
                         TestedProvider &provider)
    : m_checkout(checkout), m_applied(applied)
{
    for (const AccountChange &change : decided.accounts) {
        m_accounts.emplace_back(
            change, std::make_unique<AccountRoot>(checkout, decided, change, approvals, provider));
        applied.promisedRoles += change.survey->newServiceRoles();
    }
}

QStringList AccountRuns::stateProviders() const
{
    QStringList names;
    for (const Account &account : m_accounts) {
        if (account.survey->lacksStateBucket())
            names.append(account.name);
    }
    return names;
}

void AccountRuns::plan()
{
    for (Account &account : m_accounts) {
        account.root->runToApproval();
        if (!m_checkout.request.applies() || account.root->status() != RootRun::Status::Ok ||
            !account.root->hasChanges())
            conclude(account);
        else if (account.root->isUnreviewed())
            leaveUnreviewed(account);
    }
}

void AccountRuns::apply(bool needsNewRole)
{
    m_needsNewRole = needsNewRole;
    for (Account &account : m_accounts) {
        if (account.root && !account.survey->options().followsInstances)
            finish(account);
    }
    if (!m_holdsUpRun)
        m_applied.lacksStateBucket = false;
}

void AccountRuns::finish(Account &account)
{
    m_holdsUpRun || m_checkout.session.stopped() ? account.root->skipApply() : account.root->runRest();
    conclude(account);
}

void AccountRuns::leaveUnreviewed(Account &account)
{
    const QString cause = tr("The reviewed run has no plan for the account.");
    const std::unique_ptr<AccountRoot> root = std::move(account.root);
    root->skipApply(cause);
    root->close();
    m_applied.promisedRoles.clear();
    giveUp(account, {u"account.unapproved"_s,
                     cause + u' ' +
                         tr("To apply only its changes, run `%1`.").arg(mention(Remedies::prepareAccount())),
                     {},
                     {cause, {Remedies::prepareAccount()}}});
}

void AccountRuns::close(bool areInstancesApplied)
{
    for (Account &account : m_accounts) {
        if (account.root && account.survey->options().followsInstances && areInstancesApplied)
            finish(account);
    }
    for (Account &account : m_accounts) {
        if (account.root) {
            account.root->skipApply();
            account.root->close();
        }
    }
}

void AccountRuns::conclude(Account &account)
{
    using enum RootRun::Status;
    const std::unique_ptr<AccountRoot> root = std::move(account.root);
    root->close();
    root->addReviewedPlan(m_applied.plans);
    if (root->status() == Ok) {
        m_applied.progress.roots.append(account.name);
        Shortfalls shortfalls(m_checkout);
        // The check has found something that no plan changes.
        for (const live::Shortfall &shortfall :
             root->hasChanges() ? QList<live::Shortfall>() : account.repairs)
            shortfalls.report(account, shortfall);
        m_holdsUpRun |= shortfalls.blockIfAny() != StageResult::Done;
        return;
    }
    m_applied.promisedRoles.clear();
    const QString denial = live::denialIn(root->failureLog());
    if (root->status() == Failed && (root->hasFailedOnlyAtBudget() || !denial.isEmpty())) {
        m_checkout.session.stepFailed = false;
        if (root->hasFailedOnlyAtBudget())
            account.repairs.clear();
        giveUp(
            account,
            {u"account.denied"_s, denial.isEmpty() ? tr("AWS rejected the change of the budget.") : denial},
            root->hasFailedOnlyAtBudget());
        return;
    }
    m_holdsUpRun = true;
    if (root->status() != Skipped && !m_checkout.session.stopped())
        m_checkout.session.fail(root->status() == Refused ? tr("The gate blocked the change of the account")
                                                          : tr("The account was not changed as planned"));
}

void AccountRuns::giveUp(const Account &account, const Error &cause, bool isOnlyBudget)
{
    m_holdsUpRun |=
        giveUpAccount(m_checkout, account, {cause, m_applied.lacksStateBucket, m_needsNewRole, isOnlyBudget},
                      m_applied.progress) != StageResult::Done;
}

} // namespace csis::runs
