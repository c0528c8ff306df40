// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/accountreadiness.h"

#include "core/aws/accountsettings.h"
#include "core/base/remedies.h"
#include "core/config/runtimes.h"
#include "core/lifecycle/loststate.h"
#include "core/lifecycle/projectchanges.h"
#include "core/lifecycle/removals.h"
#include "workers/pipeline/preflight.h"
#include "workers/pipeline/signin.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

using ShortfallKind = live::Shortfall::Kind;

// A new, empty bucket would only hide that the state of a deployed project is elsewhere.
bool Shortfalls::canRepair(const live::Shortfall &shortfall) const
{
    return shortfall.needsBootstrap() && shortfall.kind != ShortfallKind::AccountId &&
           (shortfall.kind != ShortfallKind::StateBucket || !lifecycle::needsStoredState(m_checkout.meta()) ||
            !m_checkout.request.migrateState.isEmpty());
}

void Shortfalls::report(const AccountReadiness &account, live::Shortfall shortfall)
{
    // Its message advises an apply, but this run has shown that an apply does not do that job.
    if (canRepair(shortfall) && shortfall.kind != ShortfallKind::RouteToSsm)
        shortfall.message = shortfall.advice.sentenceOr(shortfall.message) + u' ' +
                            tr("Run `%1`.").arg(mention(Remedies::prepareAccount()));
    else if (shortfall.kind == ShortfallKind::StateBucket)
        shortfall.message = shortfall.advice.sentence + u' ' +
                            tr("To create it empty, run `%1`.").arg(mention(Remedies::prepareAccount()));
    if (shortfall.stopsEveryPlan() || (account.launches && !shortfall.isWarning)) {
        m_blocking.append(shortfall);
        return;
    }
    Advice advice = shortfall.advice;
    if (shortfall.needsBootstrap())
        advice.remedies.append(Remedies::prepareAccount());
    const bool isCertain = shortfall.needsBootstrap() && shortfall.kind != ShortfallKind::RouteToSsm;
    m_checkout.session.warn(isCertain ? Notice::AccountOutdated : Notice::AccountDoubtful, shortfall.message,
                            {.advice = advice});
}

StageResult Shortfalls::blockIfAny()
{
    if (m_blocking.isEmpty())
        return StageResult::Done;
    // That explains what the account lacks.
    if (const auto shutdown = lifecycle::shutdownBlock(m_checkout.emitted(), m_checkout.meta());
        shutdown && !m_checkout.request.redeploy)
        return m_checkout.session.block(*shutdown);
    QStringList lines{tr("The account is not ready, so nothing was changed.")};
    QStringList sentences;
    for (const live::Shortfall &shortfall : std::as_const(m_blocking)) {
        lines.append(m_checkout.session.conceal(shortfall.message));
        sentences.append(m_checkout.session.conceal(shortfall.advice.sentenceOr(shortfall.message)));
    }
    QList<gate::Remedy> remedies;
    if (std::ranges::any_of(m_blocking, &live::Shortfall::needsBootstrap))
        remedies.append(Remedies::prepareAccount());
    if (std::ranges::none_of(m_blocking, &live::Shortfall::stopsEveryPlan)) {
        lines.append(tr("If this check is wrong for your account, pass --no-readiness-check."));
        remedies.append(Remedies::skipAccount());
    }
    m_blocking.clear();
    return m_checkout.session.block({u"account"_s, lines.join(u'\n'), {sentences.join(u'\n'), remedies}});
}

StageResult checkReadiness(const Checkout &checkout, Shortfalls &shortfalls, Observation &seen)
{
    const RunRequest &request = checkout.request;
    if (request.target != Target::Cloud)
        return StageResult::Done;
    for (const model::AwsRuntime *runtime : config::awsRuntimes(checkout.emitted())) {
        QList<lifecycle::Root> roots = seen.emission.roots;
        roots.removeIf([&](const lifecycle::Root &root) { return root.runtime != runtime->name; });
        if (roots.isEmpty() &&
            !runtimesWithOnlyAnAccount(checkout, seen.emission.roots).contains(runtime->name))
            continue;
        AccountReadiness &account = seen.readiness.emplaceBack(
            runtime->name, aws::accountItem(checkout.emitted(), runtime->name).name);
        account.launches = request.applies() && std::ranges::any_of(roots, [](const lifecycle::Root &root) {
                               return root.lifecycle == "instance-image"_L1 && root.mayApply;
                           });
        account.mayChange = !request.skipsReadiness && !request.isSpeculative() && runtime->networking &&
                            !seen.accounts.value(runtime->name).isEmpty() &&
                            (roots.isEmpty() || std::ranges::any_of(roots, &lifecycle::Root::mayApply));

        const live::Readiness readiness =
            readinessOf(checkout, *runtime, seen.accounts.value(runtime->name), roots);
        account.roles = readiness.roles;
        for (const live::Shortfall &shortfall : readiness.shortfalls) {
            if (account.mayChange && shortfalls.canRepair(shortfall))
                account.repairs.append(shortfall);
            else
                shortfalls.report(account, shortfall);
        }
        seen.lacksStateBucket |=
            std::ranges::contains(account.repairs, ShortfallKind::StateBucket, &live::Shortfall::kind);

        const QString unchecked = readiness.uncheckedSentence();
        if (!readiness.unchecked.isEmpty() && readiness.areOnlyLimitsUnchecked)
            checkout.session.note(Notice::LimitsUnchecked, unchecked);
        else if (!readiness.unchecked.isEmpty())
            checkout.session.note(Notice::AccountUnchecked, unchecked,
                                  {.advice = {readiness.unchecked.join(u'\n')}});
        if (!readiness.causes.isEmpty())
            checkout.session.console.detail(checkout.session.conceal(readiness.causesSentence()));
    }
    return shortfalls.stopEveryPlan() ? shortfalls.blockIfAny() : StageResult::Done;
}

} // namespace csis::runs
