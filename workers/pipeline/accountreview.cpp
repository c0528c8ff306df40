// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/accountreview.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/config/runtimes.h"
#include "core/lifecycle/accountchanges.h"
#include "core/lifecycle/loststate.h"
#include "core/lifecycle/projectchanges.h"
#include "core/lifecycle/removals.h"
#include "core/live/refusals.h"
#include "core/pending/accounttext.h"
#include "workers/cloud/accountcomparison.h"
#include "workers/pipeline/accountrecord.h"
#include "workers/pipeline/bootstrapconclusion.h"
#include "workers/pipeline/grantreview.h"
#include "workers/pipeline/preflight.h"
#include "workers/pipeline/runchecks.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

using ShortfallKind = live::Shortfall::Kind;

const model::AwsRuntime &AccountReview::runtimeOf(const Account &account) const
{
    return *m_run.emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, account.runtime);
}

// A new, empty bucket would only hide that the state of a deployed project is elsewhere.
bool AccountReview::canRepair(const live::Shortfall &shortfall) const
{
    return shortfall.needsBootstrap() && shortfall.kind != ShortfallKind::AccountId &&
           (shortfall.kind != ShortfallKind::StateBucket || !lifecycle::needsStoredState(m_run.tree.meta) ||
            !m_run.request.migrateState.isEmpty());
}

StageResult AccountReview::check()
{
    const RunRequest &request = m_run.request;
    if (request.bootstrap)
        return surveyForBootstrap(*request.bootstrap);
    if (request.target != Target::Cloud || request.isShutdown)
        return StageResult::Done;
    for (const model::AwsRuntime *runtime : config::awsRuntimes(*m_run.emitted)) {
        QList<lifecycle::Root> roots = m_run.emission.roots;
        roots.removeIf([&](const lifecycle::Root &root) { return root.runtime != runtime->name; });
        if (roots.isEmpty() && !runtimesWithOnlyAnAccount(m_run).contains(runtime->name))
            continue;
        Account &account =
            m_accounts.emplace_back(runtime->name, aws::accountItem(*m_run.emitted, runtime->name).name);
        account.launches = request.applies() && std::ranges::any_of(roots, [](const lifecycle::Root &root) {
                               return root.lifecycle == "instance-image"_L1 && root.mayApply;
                           });
        account.mayChange = !request.skipsReadiness && !request.isSpeculative() && runtime->networking &&
                            !m_run.accounts.value(runtime->name).isEmpty() &&
                            (roots.isEmpty() || std::ranges::any_of(roots, &lifecycle::Root::mayApply));

        const live::Readiness readiness = readinessOf(m_run, *runtime, roots);
        account.roles = readiness.roles;
        for (const live::Shortfall &shortfall : readiness.shortfalls) {
            if (account.mayChange && canRepair(shortfall))
                account.repairs.append(shortfall);
            else
                report(account, shortfall);
        }
        m_run.lacksStateBucket |=
            std::ranges::contains(account.repairs, ShortfallKind::StateBucket, &live::Shortfall::kind);

        const QString unchecked = tr("Not checked: %1").arg(readiness.unchecked.join(u"; "_s));
        if (!readiness.unchecked.isEmpty() && readiness.areOnlyLimitsUnchecked)
            m_run.note(Notice::LimitsUnchecked, unchecked);
        else if (!readiness.unchecked.isEmpty())
            m_run.note(Notice::AccountUnchecked, unchecked, {.advice = {readiness.unchecked.join(u'\n')}});
    }
    return std::ranges::any_of(m_blocking, &live::Shortfall::stopsEveryPlan) ? requireReadiness()
                                                                             : StageResult::Done;
}

StageResult AccountReview::surveyForBootstrap(const BootstrapOptions &options)
{
    Account &account = m_accounts.emplace_back(m_run.request.onlyRuntime, m_run.request.onlyRuntime);
    account.survey =
        std::make_unique<AccountSurvey>(m_run, runtimeOf(account),
                                        AccountSurvey::Options{.createsEndpoints = !options.noEndpoints,
                                                               .createsClientGroup = true,
                                                               .removes = options.removes,
                                                               .isShutdown = options.isShutdown});
    const Result<void> read = account.survey->read();
    if (!read && options.isShutdown && read.error().id == "bootstrap.in-use"_L1) {
        m_whyAllIsKept = read.error().message;
        m_accounts.clear();
        return StageResult::Done;
    }
    m_run.lacksStateBucket = account.survey->lacksStateBucket();
    return read ? StageResult::Done : m_run.fail(read.error());
}

Result<QString> AccountReview::concludeBootstrap()
{
    if (m_accounts.empty())
        return tr("What bootstrap created is kept. %1").arg(m_whyAllIsKept);
    const Account &account = m_accounts.front();
    return BootstrapConclusion(m_run, *account.survey)
        .conclude(account.hasChanges, account.hasFailedOnlyAtBudget);
}

void AccountReview::report(const Account &account, live::Shortfall shortfall)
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
    m_run.warn(isCertain ? Notice::AccountOutdated : Notice::AccountDoubtful, shortfall.message,
               {.advice = advice});
}

StageResult AccountReview::requireReadiness()
{
    if (m_blocking.isEmpty())
        return StageResult::Done;
    m_holdsUpRun = true;
    // That explains what the account lacks.
    if (const auto shutdown = lifecycle::shutdownBlock(*m_run.emitted, m_run.tree.meta);
        shutdown && !m_run.request.redeploy)
        return m_run.block(*shutdown);
    QStringList lines{tr("The account is not ready, so nothing was changed.")};
    QStringList sentences;
    for (const live::Shortfall &shortfall : std::as_const(m_blocking)) {
        lines.append(m_run.conceal(shortfall.message));
        sentences.append(m_run.conceal(shortfall.advice.sentenceOr(shortfall.message)));
    }
    QList<gate::Remedy> remedies;
    if (std::ranges::any_of(m_blocking, &live::Shortfall::needsBootstrap))
        remedies.append(Remedies::prepareAccount());
    if (std::ranges::none_of(m_blocking, &live::Shortfall::stopsEveryPlan)) {
        lines.append(tr("If this check is wrong for your account, pass --no-readiness-check."));
        remedies.append(Remedies::skipAccount());
    }
    m_blocking.clear();
    return m_run.block({u"account"_s, lines.join(u'\n'), {sentences.join(u'\n'), remedies}});
}

// Unless it launches an instance, a run does not otherwise look for roles that are missing altogether.
void AccountReview::addAbsentRoles(Account &account) const
{
    const auto absent = cloud::absentRoles(
        account.roles.value_or(live::RoleFacts()), aws::bootstrapNeeds(*m_run.emitted, runtimeOf(account)),
        aws::recordedAccount(*m_run.emitted, m_run.tree.meta, account.runtime));
    const bool isReported = std::ranges::any_of(account.repairs, [](const live::Shortfall &one) {
        return one.kind == ShortfallKind::Role && one.role.isEmpty();
    });
    if (absent && !isReported)
        account.repairs.append(*absent);
}

StageResult AccountReview::prepare()
{
    for (Account &account : m_accounts) {
        const Result<void> prepared =
            (account.mayChange ? surveyIfNeeded(account) : Result<void>()).and_then([&] {
                return account.survey ? writeRoot(account) : Result<void>();
            });
        if (!prepared)
            return m_run.report(prepared.error());
    }
    return m_holdsUpRun ? StageResult::Blocked : requireReadiness();
}

Result<void> AccountReview::surveyIfNeeded(Account &account)
{
    addAbsentRoles(account);
    const QList<SettingChange> pending =
        lifecycle::accountChanges(*m_run.emitted, m_run.tree.meta, runtimeOf(account));
    const auto internet = std::ranges::find(pending, u"internet"_s, &SettingChange::key);

    // Endpoints are billed, and deployed instances that work without them may have another route.
    const bool startsWithBakes =
        m_run.emitted->settings.config.bakeImages && lifecycle::deployedItems(m_run.tree.meta).isEmpty() &&
        aws::recordedAccount(*m_run.emitted, m_run.tree.meta, account.runtime).isEmpty();
    AccountSurvey::Options options{.createsEndpoints = internet != pending.end() || startsWithBakes,
                                   .completesEndpoints = true};

    account.repairs.removeIf([&](const live::Shortfall &one) {
        if (one.kind != ShortfallKind::RouteToSsm)
            return false;
        options.createsEndpoints |= !one.isWarning;
        if (!options.createsEndpoints)
            report(account, one);
        return !options.createsEndpoints;
    });
    if (account.repairs.isEmpty() && pending.isEmpty())
        return recordUnchanged(account);
    options.followsInstances = account.repairs.isEmpty() && m_run.covers({aws::instancesKind, {}}) &&
                               internet != pending.end() && internet->after == unsetValue;

    account.survey = std::make_unique<AccountSurvey>(m_run, runtimeOf(account), options);
    const Result<void> read = account.survey->read();
    if (read || m_run.stopped())
        return read;
    account.survey.reset();
    giveUp(account, read.error());
    return {};
}

Result<void> AccountReview::writeRoot(Account &account)
{
    // A removal gives nobody access.
    for (const lifecycle::Block &block : account.survey->options().removes
                                             ? QList<lifecycle::Block>()
                                             : unprovenGrantBlocks(m_run, *account.survey))
        m_holdsUpRun |= m_run.blockOrWarn(block) != StageResult::Done;
    if (m_holdsUpRun)
        return {};
    const aws::BootstrapInputs &planned = account.survey->planned();
    for (const QString &note : planned.notes)
        m_run.note(Notice::Preparation, note);
    for (const QString &remark : m_run.request.bootstrap ? QStringList() : account.survey->remarks())
        m_run.warn(Notice::AccountOutdated, remark);
    if (const QString &why = account.survey->whyEndpointsStay(); !why.isEmpty())
        m_run.progress.failures.insert(aws::moduleAddress({aws::accountsKind, account.name}),
                                       {u"account.endpoints"_s, why, {}, {why}});

    // A role may have lost the project's tags since the check.
    const qsizetype unrepaired = account.repairs.removeIf([&](const live::Shortfall &one) {
        const bool isLeft = !one.role.isEmpty() && !planned.instanceProfiles.contains(one.role) &&
                            !planned.serviceRoles.contains(one.role);
        if (isLeft)
            report(account, one);
        return isLeft || (one.kind == ShortfallKind::Budget && !planned.budget);
    });
    const bool leavesRoles = unrepaired > 0 && account.survey->remarks().isEmpty();
    if (!account.survey->needsPlan()) {
        m_run.progress.roots.append(account.name);
        return m_run.request.applies() && !leavesRoles ? recordSurvey(m_run, *account.survey)
                                                       : Result<void>();
    }
    return account.survey->write().transform([&] {
        account.root = std::make_unique<AccountRoot>(m_run, *account.survey, account.name);
        account.isLate = account.survey->options().followsInstances;
        if (leavesRoles)
            account.root->withholdRecord();
        announce(account);
    });
}

// The first run after an upgrade starts the record, if it has seen that the roles match.
Result<void> AccountReview::recordUnchanged(const Account &account)
{
    meta::PreparedAccount found = aws::recordedAccount(*m_run.emitted, m_run.tree.meta, account.runtime);
    if (!m_run.request.applies() || !account.roles || !found.isEmpty() ||
        events::meaningOf(m_run.notes) == events::Note::Meaning::NotDone)
        return {};
    aws::BootstrapInputs needs = aws::bootstrapNeeds(*m_run.emitted, runtimeOf(account));
    // An instance profile of somebody else can have a role of another name.
    found.unmanaged = account.roles->foreign;
    for (const QString &role : account.roles->absent) {
        if (std::ranges::contains(needs.instances, role, &aws::InstanceNeeds::profile))
            found.unmanaged.append(role);
        else
            return {};
    }
    return saveAccount(m_run, account.runtime, aws::withNeeds(found, needs));
}

void AccountReview::announce(const Account &account)
{
    using enum events::PendingItem::Action;
    if (m_run.request.bootstrap) {
        for (const SettingChange &change : account.survey->options().removes
                                               ? QList<SettingChange>()
                                               : plannedChanges(m_run, *account.survey)) {
            if (!account.survey->managesNothing() || change.consequence == Consequence::Access)
                m_run.note(Notice::Preparation, pending::AccountText::change(change));
        }
    }
    account.root->announce();
    m_run.plannedRoots.append(account.name);
    m_run.rolesToCreate += account.survey->newServiceRoles();
    events::PendingItem item{account.name, aws::accountsKind, account.name,
                             account.survey->managesNothing() ? Create : Update};
    item.settings = plannedChanges(m_run, *account.survey);
    if (!item.settings.isEmpty())
        m_run.accountForecast.append(item);
}

QStringList AccountReview::stateProviders() const
{
    QStringList names;
    for (const Account &account : m_accounts) {
        if (account.survey && account.survey->lacksStateBucket())
            names.append(account.name);
    }
    return names;
}

void AccountReview::plan()
{
    for (Account &account : m_accounts) {
        if (!account.root)
            continue;
        account.root->runToApproval();
        if (!m_run.request.applies() || account.root->status() != RootRun::Status::Ok ||
            !account.root->hasChanges())
            conclude(account);
        else if (account.root->isUnreviewed())
            leaveUnreviewed(account);
    }
}

bool AccountReview::isNeeded(const Account &account) const
{
    return std::ranges::any_of(account.repairs, [&](const live::Shortfall &shortfall) {
        return shortfall.stopsEveryPlan() || (account.launches && !shortfall.isWarning);
    });
}

void AccountReview::apply()
{
    for (Account &account : m_accounts) {
        if (account.root && !account.isLate)
            finish(account);
    }
    if (m_run.request.applies() && !m_holdsUpRun)
        m_run.lacksStateBucket = false;
}

void AccountReview::finish(Account &account)
{
    m_holdsUpRun || m_run.stopped() ? account.root->skipApply() : account.root->runRest();
    conclude(account);
}

void AccountReview::leaveUnreviewed(Account &account)
{
    const QString cause = tr("The reviewed run has no plan for the account.");
    const std::unique_ptr<AccountRoot> root = std::move(account.root);
    root->skipApply(cause);
    root->close();
    m_run.rolesToCreate.clear();
    giveUp(account, {u"account.unapproved"_s,
                     cause + u' ' +
                         tr("To apply only its changes, run `%1`.").arg(mention(Remedies::prepareAccount())),
                     {},
                     {cause, {Remedies::prepareAccount()}}});
}

void AccountReview::close(bool areInstancesApplied)
{
    for (Account &account : m_accounts) {
        if (account.root && account.isLate && areInstancesApplied)
            finish(account);
    }
    for (Account &account : m_accounts) {
        if (account.root) {
            account.root->skipApply();
            account.root->close();
        }
    }
}

void AccountReview::conclude(Account &account)
{
    using enum RootRun::Status;
    const std::unique_ptr<AccountRoot> root = std::move(account.root);
    root->close();
    account.hasChanges = root->hasChanges();
    account.hasFailedOnlyAtBudget = root->hasFailedOnlyAtBudget();
    if (m_run.request.bootstrap) {
        m_holdsUpRun = root->status() != Ok && !account.hasFailedOnlyAtBudget;
        if (m_holdsUpRun)
            m_run.fail(bootstrapFailure(account, *root));
        return;
    }
    if (root->status() == Ok) {
        m_run.progress.roots.append(account.name);
        // The check has found something that no plan changes.
        for (const live::Shortfall &shortfall :
             root->hasChanges() ? QList<live::Shortfall>() : account.repairs)
            report(account, shortfall);
        requireReadiness();
        return;
    }
    m_run.rolesToCreate.clear();
    const QString denial = live::denialIn(root->failureLog());
    if (root->status() == Failed && (root->hasFailedOnlyAtBudget() || !denial.isEmpty())) {
        m_run.stepFailed = false;
        if (root->hasFailedOnlyAtBudget())
            account.repairs.clear();
        giveUp(
            account,
            {u"account.denied"_s, denial.isEmpty() ? tr("AWS rejected the change of the budget.") : denial},
            root->hasFailedOnlyAtBudget());
        return;
    }
    m_holdsUpRun = true;
    if (root->status() != Skipped && !m_run.stopped())
        m_run.fail(root->status() == Refused ? tr("The gate blocked the change of the account")
                                             : tr("The account was not changed as planned"));
}

Error AccountReview::bootstrapFailure(const Account &account, const AccountRoot &root) const
{
    using enum RootRun::Status;
    if (const QString denial = live::denialIn(root.failureLog());
        root.status() == Failed && !denial.isEmpty())
        return deniedAccountChange(denial);
    return {u"bootstrap.run"_s,
            root.status() == Refused
                ? tr("The gate blocked the plan; nothing was applied. The root module is in %1.")
                      .arg(account.survey->folder())
            : m_run.stopped() ? tr("Stopped. Run bootstrap again to continue.")
            : root.status() == Declined
                ? tr("Not approved; nothing was applied. Use --yes to skip the prompt.")
                : tr("A step failed. Fix the error above and run bootstrap again.")};
}

// The run goes on without the account, unless it depends on what is missing there.
void AccountReview::giveUp(Account &account, const Error &cause, bool isOnlyBudget)
{
    Error why{cause.id, m_run.conceal(cause.message), {}, m_run.concealAdvice(adviceOf(cause))};
    if (cause.id == "account.denied"_L1 || !live::denialIn(cause.message).isEmpty())
        why = deniedAccountChange(why.message, isOnlyBudget);
    m_run.progress.roots.append(account.name);
    m_run.progress.failures.insert(aws::moduleAddress({aws::accountsKind, account.name}), why);

    QStringList lacking;
    for (const live::Shortfall &shortfall : std::as_const(account.repairs))
        lacking.append(m_run.conceal(shortfall.advice.sentenceOr(shortfall.message)));
    QString message = (lacking + QStringList{why.message}).join(u'\n');
    Advice advice{(lacking + QStringList{why.advice.sentenceOr(why.message)}).join(u'\n'),
                  why.advice.remedies};
    if (!isNeeded(account) && (!m_run.needsNewRole || isOnlyBudget)) {
        if (why.id != "account.denied"_L1) {
            for (QString *text : {&message, &advice.sentence})
                text->prepend(tr("The roles, endpoints and budget of the account stay as they are.") + u'\n');
        }

        m_run.warn(Notice::AccountOutdated, message,
                   {.item = {aws::accountsKind, account.name}, .advice = advice});
        return;
    }
    if (!m_run.lacksStateBucket)
        advice.remedies.append(Remedies::skipAccount());
    m_holdsUpRun = true;
    m_run.block({u"account"_s,
                 tr("The account is not ready, so no instance or storage was changed.") + u'\n' + message,
                 advice});
}

} // namespace csis::runs
