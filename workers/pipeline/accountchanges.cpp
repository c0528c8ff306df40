// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/accountchanges.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/lifecycle/accountchanges.h"
#include "core/lifecycle/removals.h"
#include "core/live/refusals.h"
#include "workers/cloud/accountcomparison.h"
#include "workers/pipeline/accountreadiness.h"
#include "workers/pipeline/accountrecord.h"
#include "workers/pipeline/accountroot.h"
#include "workers/pipeline/grantreview.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

/// Decides about one account after the other.
class AccountDecision
{
public:
    AccountDecision(Checkout &checkout, const Observation &seen, Decisions &decisions)
        : m_checkout(checkout), m_seen(seen), m_decisions(decisions), m_shortfalls(checkout)
    {
    }

    StageResult makeAll()
    {
        for (const AccountReadiness &readiness : m_seen.readiness) {
            m_account = {readiness};
            const Result<void> made =
                (readiness.mayChange ? surveyIfNeeded() : Result<void>()).and_then([this] {
                    return m_account.survey ? writeRoot() : Result<void>();
                });
            if (!made)
                return m_checkout.session.report(made.error());
        }
        return m_isBlocked ? StageResult::Blocked : m_shortfalls.blockIfAny();
    }

private:
    const model::AwsRuntime &runtime() const
    {
        return *m_checkout.emitted().builderAs<model::AwsRuntime>(config::BuilderClass::Runtime,
                                                                  m_account.runtime);
    }
    void addAbsentRoles();
    Result<void> surveyIfNeeded();
    Result<void> recordUnchanged();
    Result<void> writeRoot();
    void announce();

    Checkout &m_checkout;
    const Observation &m_seen;
    Decisions &m_decisions;
    Shortfalls m_shortfalls;
    AccountChange m_account;
    bool m_isBlocked = false;
};

// Unless it launches an instance, a run does not otherwise look for roles that are missing altogether.
void AccountDecision::addAbsentRoles()
{
    const auto absent = cloud::absentRoles(
        m_account.roles.value_or(live::RoleFacts()), aws::bootstrapNeeds(m_checkout.emitted(), runtime()),
        aws::recordedAccount(m_checkout.emitted(), m_checkout.meta(), m_account.runtime));
    const bool isReported = std::ranges::any_of(m_account.repairs, [](const live::Shortfall &one) {
        return one.kind == live::Shortfall::Kind::Role && one.role.isEmpty();
    });
    if (absent && !isReported)
        m_account.repairs.append(*absent);
}

Result<void> AccountDecision::surveyIfNeeded()
{
    addAbsentRoles();
    const QList<SettingChange> pending =
        lifecycle::accountChanges(m_checkout.emitted(), m_checkout.meta(), runtime());
    const auto internet = std::ranges::find(pending, u"internet"_s, &SettingChange::key);

    // Endpoints are billed, and deployed instances that work without them may have another route.
    const bool startsWithBakes =
        m_checkout.emitted().settings.config.bakeImages &&
        lifecycle::deployedItems(m_checkout.meta()).isEmpty() &&
        aws::recordedAccount(m_checkout.emitted(), m_checkout.meta(), m_account.runtime).isEmpty();
    AccountSurvey::Options options{.createsEndpoints = internet != pending.end() || startsWithBakes,
                                   .completesEndpoints = true};

    m_account.repairs.removeIf([&](const live::Shortfall &one) {
        if (one.kind != live::Shortfall::Kind::RouteToSsm)
            return false;
        options.createsEndpoints |= !one.isWarning;
        if (!options.createsEndpoints)
            m_shortfalls.report(m_account, one);
        return !options.createsEndpoints;
    });
    if (m_account.repairs.isEmpty() && pending.isEmpty())
        return recordUnchanged();
    options.followsInstances = m_account.repairs.isEmpty() &&
                               m_checkout.request.covers({aws::instancesKind, {}}) &&
                               internet != pending.end() && internet->after == unsetValue;

    m_account.survey = std::make_shared<AccountSurvey>(m_checkout, m_account.runtime, options);
    const Result<void> read = m_account.survey->read();
    if (read || m_checkout.session.stopped())
        return read;
    m_account.survey.reset();
    m_isBlocked = giveUpAccount(m_checkout, m_account, {read.error(), m_seen.lacksStateBucket},
                                m_decisions.settled) != StageResult::Done ||
                  m_isBlocked;
    return {};
}

// The first run after an upgrade starts the record, if it has seen that the roles match.
Result<void> AccountDecision::recordUnchanged()
{
    meta::PreparedAccount found =
        aws::recordedAccount(m_checkout.emitted(), m_checkout.meta(), m_account.runtime);
    if (!m_checkout.request.applies() || !m_account.roles || !found.isEmpty() ||
        events::meaningOf(m_checkout.session.notes) == events::Note::Meaning::NotDone)
        return {};
    aws::BootstrapInputs needs = aws::bootstrapNeeds(m_checkout.emitted(), runtime());
    // An instance profile of somebody else can have a role of another name.
    found.unmanaged = m_account.roles->foreign;
    for (const QString &role : m_account.roles->absent) {
        if (std::ranges::contains(needs.instances, role, &aws::InstanceNeeds::profile))
            found.unmanaged.append(role);
        else
            return {};
    }
    return saveAccount(m_checkout, m_account.runtime, aws::withNeeds(found, needs));
}

Result<void> AccountDecision::writeRoot()
{
    AccountSurvey &survey = *m_account.survey;
    const RunSession &session = m_checkout.session;
    m_isBlocked |=
        reviewGrants(m_checkout, m_seen, m_decisions.options.restoredUsers, survey) != StageResult::Done;
    if (m_isBlocked)
        return {};
    const aws::BootstrapInputs &planned = survey.planned();
    for (const QString &note : planned.notes)
        session.note(Notice::Preparation, note);
    for (const QString &remark : survey.remarks())
        session.warn(Notice::AccountOutdated, remark);
    if (const QString &why = survey.whyEndpointsStay(); !why.isEmpty())
        m_decisions.settled.failures.insert(aws::moduleAddress({aws::accountsKind, m_account.name}),
                                            {u"account.endpoints"_s, why, {}, {why}});
    // A role may have lost the project's tags since the check.
    const qsizetype unrepaired = m_account.repairs.removeIf([&](const live::Shortfall &one) {
        const bool isLeft = !one.role.isEmpty() && !planned.instanceProfiles.contains(one.role) &&
                            !planned.serviceRoles.contains(one.role);
        if (isLeft)
            m_shortfalls.report(m_account, one);
        return isLeft || (one.kind == live::Shortfall::Kind::Budget && !planned.budget);
    });
    m_account.leavesRoles = unrepaired > 0 && survey.remarks().isEmpty();
    if (survey.needsPlan())
        return survey.write(m_decisions.options.allowedChanges).transform([this] { announce(); });
    m_decisions.settled.roots.append(m_account.name);
    return m_checkout.request.applies() && !m_account.leavesRoles
               ? recordSurvey(m_checkout, m_seen.commit, survey)
               : Result<void>();
}

void AccountDecision::announce()
{
    using enum events::PendingItem::Action;
    const AccountSurvey &survey = *m_account.survey;
    const QString &name = m_account.name;
    m_checkout.session.events.send(
        events::StepsPlanned{AccountRoot::stepsOf(m_checkout, survey, name).announced()});
    m_decisions.accounts.append(m_account);
    m_decisions.forecast.roots.append(name);
    events::PendingItem item{name, aws::accountsKind, name, survey.managesNothing() ? Create : Update};
    item.settings = plannedChanges(m_checkout, survey);
    if (!item.settings.isEmpty())
        m_decisions.forecast.accounts.append(item);
}

} // namespace

StageResult decideAccounts(Checkout &checkout, const Observation &seen, Decisions &decisions)
{
    return AccountDecision(checkout, seen, decisions).makeAll();
}

StageResult giveUpAccount(const Checkout &checkout, const AccountReadiness &account,
                          const AccountFailure &failure, pending::ApplyProgress &progress)
{
    const auto &[cause, lacksStateBucket, needsNewRole, isOnlyBudget] = failure;
    const bool isNeeded = std::ranges::any_of(account.repairs, [&](const live::Shortfall &shortfall) {
        return shortfall.stopsEveryPlan() || (account.launches && !shortfall.isWarning);
    });
    Error why{cause.id,
              checkout.session.conceal(cause.message),
              {},
              checkout.session.concealAdvice(adviceOf(cause))};
    if (cause.id == "account.denied"_L1 || !live::denialIn(cause.message).isEmpty())
        why = deniedAccountChange(why.message, isOnlyBudget);
    progress.roots.append(account.name);
    progress.failures.insert(aws::moduleAddress({aws::accountsKind, account.name}), why);

    QStringList lacking;
    for (const live::Shortfall &shortfall : account.repairs)
        lacking.append(checkout.session.conceal(shortfall.advice.sentenceOr(shortfall.message)));
    QString message = (lacking + QStringList{why.message}).join(u'\n');
    Advice advice{(lacking + QStringList{why.advice.sentenceOr(why.message)}).join(u'\n'),
                  why.advice.remedies};
    if (!isNeeded && (!needsNewRole || isOnlyBudget)) {
        if (why.id != "account.denied"_L1) {
            for (QString *text : {&message, &advice.sentence})
                text->prepend(tr("The roles, endpoints and budget of the account stay as they are.") + u'\n');
        }

        checkout.session.warn(Notice::AccountOutdated, message,
                              {.item = {aws::accountsKind, account.name}, .advice = advice});
        return StageResult::Done;
    }
    if (!lacksStateBucket)
        advice.remedies.append(Remedies::skipAccount());
    return checkout.session.block(
        {u"account"_s,
         tr("The account is not ready, so no instance or storage was changed.") + u'\n' + message, advice});
}

} // namespace csis::runs
