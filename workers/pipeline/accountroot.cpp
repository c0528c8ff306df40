// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/accountroot.h"

#include "core/base/remedies.h"
#include "core/events/applyprogress.h"
#include "core/lifecycle/accountchanges.h"
#include "core/operations/foreigntags.h"
#include "workers/cloud/toolsignin.h"
#include "workers/pipeline/accountrecord.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"
#include "workers/team/sharedbackend.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

AccountRoot::AccountRoot(Checkout &checkout, const Decided &decided, const AccountChange &change,
                         Approvals &approvals, TestedProvider &provider)
    : ReviewedRun(checkout, stepsOf(checkout, *change.survey, change.name)), m_decided(decided),
      m_approvals(approvals), m_provider(provider), m_survey(*change.survey),
      m_isRecorded(!change.leavesRoles)
{
}

RootSteps AccountRoot::stepsOf(const Checkout &checkout, const AccountSurvey &survey, const QString &name)
{
    RootSteps steps(u"bootstrap"_s, name);
    QProcessEnvironment environment = cloud::environmentFor(survey.runtime(), checkout.environment());
    environment.remove(u"TF_ENCRYPTION"_s); // the survey writes this state, which has only names and IDs
    for (const terraform::SourcedStep &one :
         aws::bootstrapSteps(checkout.emitted(), survey.runtime(), checkout.request.applies(),
                             survey.options().removes, survey.planned().dropsEndpoints))
        steps.steps.append(steps.describe(one.step, stepCommand(one.step, survey.folder(), environment)));
    return steps;
}

// Any backend can have a newer record of the account, and every run takes the lease of the first.
Result<void> AccountRoot::checkStillCurrent()
{
    return m_approvals.confirm({.name = name(), .runtime = m_survey.runtime().name}, [this] {
        Result<void> unchanged;
        for (const auto &backend : m_decided.observed.backends) {
            const lifecycle::Root &root = backend->root();
            if (m_survey.options().followsInstances || root.runtime != m_survey.runtime().name ||
                !m_decided.observed.sharedRecords.contains(root.name))
                continue;
            BackendGuard &guard =
                m_backends.emplace_back(m_session, m_checkout.inputsOf(root), m_decided.observed.backends,
                                        m_checkout.request.lockTimeoutSeconds, false);
            unchanged =
                unchanged.and_then([&] { return m_backends.size() == 1 ? guard.acquire() : Result<void>(); })
                    .and_then([&] { return guard.checkUnchanged(); });
        }
        return unchanged;
    });
}

Result<void> AccountRoot::record()
{
    const bool isDone = m_checkout.request.applies() && (status() == Status::Ok || m_hasFailedOnlyAtBudget);
    Result<void> recorded = isDone && m_isRecorded ? recordSurvey(m_checkout, m_decided.observed.commit,
                                                                  m_survey, status() == Status::Ok)
                                                   : Result<void>();
    if (m_checkout.request.applies() && status() == Status::Ok)
        m_survey.deleteState();
    for (BackendGuard &guard : m_backends)
        guard.release(false);
    return recorded;
}

// This root module's lock file is not shared, so each clone begins without one.
Result<void> AccountRoot::beforeStep(PlannedStep &step)
{
    m_provider.prefer(step);
    return {};
}

Result<void> AccountRoot::afterStep(const PlannedStep &step, const process::Outcome &outcome)
{
    if (outcome.ok() || m_session.stopSource.stop_requested())
        return {};
    m_failureLog = QString::fromUtf8(contentsOf(m_session.folder->log(step.id)));
    if (step.kind != events::StepKind::Apply)
        return {};
    QHash<QString, int> completed;
    for (const events::ResourceProgress &one : events::ApplyProgress(name()).feed(m_failureLog))
        completed[one.address] += int(one.state == events::ResourceProgress::State::Done);
    QStringList unfinished;
    for (const gate::ResourceChange &change : std::as_const(m_gatedPlan.resources)) {
        if (!change.isData && !change.actions.contains("no-op"_L1) &&
            completed.value(change.address) < change.actions.size())
            unfinished.append(change.type);
    }
    m_hasFailedOnlyAtBudget = !m_survey.options().removes && unfinished == QStringList{aws::budgetType};
    return {};
}

// The state has only names and IDs, so its refresh says nothing about changes outside.
void AccountRoot::readGateResult(const process::Outcome &outcome)
{
    RootRun::readGateResult(outcome);
    if (m_gate.drift) {
        m_gate.drift->changed.clear();
        m_gate.drift->vanished.clear();
    }
}

QList<gate::Block> AccountRoot::reviewPlan()
{
    for (const QString &note : operations::foreignTagNotes(m_gatedPlan))
        m_session.note(Notice::ForeignTags, note);
    QList<gate::Block> blocks = policyBlocks() + networkBlocks() + unverifiedBlocks();
    if (hasChanges()) {
        const gate::PlanTerms terms = approvalTerms().value_or(gate::PlanTerms());
        setReviewedPlan(terms);
        if (!isUnreviewed())
            blocks += m_approvals.unreviewedBlocks(m_steps.parent, terms, m_gate, runFile(u".plan.json"_s));
    }
    return blocks;
}

bool AccountRoot::isUnreviewed() const
{
    const std::optional<gate::ReviewedPlans> &approved = m_checkout.request.approved;
    return approved && !approved->roots.contains(key());
}

// Only the backends know whether a colleague has withdrawn that access.
QList<gate::Block> AccountRoot::unverifiedBlocks() const
{
    if (m_survey.options().removes ||
        gate::isAllowed(m_decided.options.allowedChanges, aws::accountModule, gate::overwriteRule) ||
        std::ranges::none_of(m_session.notes, [](const events::Note &note) {
            return events::isOfKind(note, Notice::BackendUnread);
        }))
        return {};
    const QList<meta::Grant> granted = aws::roleGrants(m_survey.settingsInAws({}));
    if (std::ranges::all_of(aws::roleGrants(m_survey.recordAfter({})),
                            std::bind_front(aws::coversGrant, granted)))
        return {};
    const QString sentence = tr("This widens `access`, and the backend could not be read to see whether a "
                                "colleague has withdrawn that.");
    return {
        gate::allowableBlock(u"behind"_s,
                             sentence + byReader(u' ' + tr("Fix the backend, or pass --allow-change %1=%2.")
                                                            .arg(aws::accountModule, gate::overwriteRule)),
                             aws::accountModule, gate::overwriteRule)};
}

QList<gate::Block> AccountRoot::networkBlocks() const
{
    QList<gate::Block> blocks;
    for (const auto &[id, harm] : m_survey.planned().sharedNetwork.asKeyValueRange()) {
        if (gate::isAllowed(m_decided.options.allowedChanges, id, gate::sharedNetworkRule))
            continue;
        const QString sentence = harm + u' ' + tr("An instance with `internet: true` needs no endpoints.");
        blocks.append(gate::allowableBlock(
            u"loss"_s,
            sentence + u' ' +
                tr("If the others agree, pass --allow-change %1=%2.").arg(id, gate::sharedNetworkRule),
            id, gate::sharedNetworkRule));
        blocks.last().advice.sentence = sentence;
    }
    return blocks;
}

QList<gate::Block> AccountRoot::policyBlocks() const
{
    const QString address = u"module.bootstrap.aws_iam_role_policy_attachment.access"_s;
    const QString rule = u"policy"_s;
    QStringList policies;
    for (const gate::ResourceChange &change : std::as_const(m_gatedPlan.resources)) {
        if (change.creates() && change.address.startsWith(address) &&
            !gate::isAllowed(m_decided.options.allowedChanges, change.address, rule))
            policies.append(change.after["policy_arn"_L1].toString());
    }
    if (policies.isEmpty())
        return {};
    gate::Block block =
        gate::allowableBlock(u"loss"_s,
                             tr("EXPOSURE: every user of the instances would get %1. Check that this does "
                                "not let them read the state, and then pass --allow-change %2=policy.")
                                 .arg(policies.join(u", "_s), address),
                             address, rule);
    block.advice.sentence =
        tr("Every user of the instances would get %1. Check that this does not let them read the state.")
            .arg(policies.join(u", "_s));
    return {block};
}

Result<void> recordSurvey(Checkout &checkout, const QString &commit, const AccountSurvey &survey,
                          bool hasBudget)
{
    const QString &runtime = survey.runtime().name;
    const meta::PreparedAccount recorded = aws::recordedAccount(checkout.emitted(), checkout.meta(), runtime);
    if (survey.options().removes) {
        // That withdraws nothing for good, so deploying the project again needs no confirmation.
        meta::PreparedAccount removed = recorded;
        removed.settings.clear();
        removed.roles.clear();
        removed.lendsEndpoints = false;
        return recorded.isEmpty() ? Result<void>()
                                  : recordAccountChange(checkout, commit, runtime, removed, removed);
    }
    const meta::PreparedAccount before = recorded.isEmpty() ? survey.settingsInAws(recorded) : recorded;
    const meta::PreparedAccount after = survey.recordAfter(recorded, hasBudget);
    if (!aws::changesBetween(before, after).isEmpty())
        return recordAccountChange(checkout, commit, runtime, before, after);
    return after == recorded ? Result<void>() : saveAccount(checkout, runtime, after);
}

QList<SettingChange> plannedChanges(const Checkout &checkout, const AccountSurvey &survey)
{
    const meta::PreparedAccount recorded =
        aws::recordedAccount(checkout.emitted(), checkout.meta(), survey.runtime().name);
    return lifecycle::publicChanges(checkout.emitted(), survey.settingsInAws(recorded),
                                    survey.recordAfter(recorded));
}

Error deniedAccountChange(const QString &cause, bool isOnlyBudget)
{
    const QString heading = (isOnlyBudget ? tr("The budget was not changed, so do not rely on its mail.")
                                          : tr("You may not make this change to the account.")) +
                            u' ' + cause + (cause.endsWith(u'.') ? u" "_s : u". "_s);
    return {u"account.denied"_s,
            offering({heading + tr("Ask your administrator to apply your version of this project, or to give "
                                   "you the permissions for it."),
                      {Remedies::prepareAccount(), Remedies::accountPolicy()}}),
            {},
            {{}, {Remedies::accountPolicy()}}};
}

} // namespace csis::runs
