// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/projectroot.h"

#include "core/aws/addresses.h"
#include "core/aws/placeholderoutputs.h"
#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/base/tofustate.h"
#include "core/events/codec.h"
#include "core/gate/datalesstypes.h"
#include "core/gate/receipts.h"
#include "core/lifecycle/rootname.h"
#include "core/meta/applied.h"
#include "core/operations/foreigntags.h"
#include "core/operations/verification.h"
#include "core/runreview/failurecause.h"
#include "core/terraform/backendstateless.h"
#include "core/terraform/effectkind.h"
#include "workers/files/materialize.h"
#include "workers/instances/statequery.h"
#include "workers/pipeline/firstreports.h"
#include "workers/pipeline/initstamp.h"
#include "workers/pipeline/planblocks.h"
#include "workers/pipeline/roottags.h"
#include "workers/pipeline/sideeffects.h"
#include "workers/pipeline/speculativeproject.h"
#include "workers/pipeline/stateexpectation.h"
#include "workers/process/aside.h"
#include "workers/providers/rootreader.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"
#include "workers/team/lockblock.h"
#include "workers/team/sharedbackend.h"

#include <QDir>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::runs {

using lifecycle::StepKind;

ProjectRoot::ProjectRoot(Checkout &checkout, const Decided &decided, const PlannedRoot &planned,
                         Applied &applied, Approvals &approvals, TestedProvider &provider, QString sibling)
    : ReviewedRun(checkout, planned.deferred), m_decided(decided), m_applied(applied), m_approvals(approvals),
      m_provider(provider), m_root(*planned.root), m_sibling(std::move(sibling)),
      m_recorder(checkout, decided.observed, decided, m_root),
      m_shortcuts(checkout.inputsOf(m_root), decided.emission, approvals.accountOf(m_root.runtime)),
      m_termination(checkout.inputsOf(m_root)), m_registrations(checkout.inputsOf(m_root), decided.emission)
{
}

bool ProjectRoot::canApplyBesideOthers() const
{
    return m_root.mayApply && m_shortcuts.isRoutine() && m_pass.postponed.isEmpty();
}

std::optional<QByteArray> ProjectRoot::currentState() const
{
    if (const auto &backend = m_recorder.backend().backend())
        return backend->lastState();
    return providers::localState({{}, {}, folder(), m_checkout.environment()});
}

// Whether the observation found no drift, and still holds.
bool ProjectRoot::isVerified() const
{
    using namespace std::chrono_literals;
    const RunRequest &request = m_checkout.request;
    // An approval file holds a plan that was refreshed.
    return request.applies() && !request.plansEverything && !request.approved && !request.upgradeProviders &&
           m_decided.options.allowedChanges.isEmpty() && m_decided.drift &&
           m_decided.drift->verifiedRoots.contains(name()) && m_session.clock.durationElapsed() < 10min &&
           !m_session.stepFailed && !m_decided.observed.followsKilledApply &&
           m_applied.changedOutsidePlans.isEmpty() &&
           !std::ranges::contains(m_decided.losses, name(), &lifecycle::AccessLoss::root);
}

void ProjectRoot::findShortcut(const std::list<ProjectRoot> &others)
{
    const auto plan = std::ranges::find(m_steps.steps, StepKind::Plan, &PlannedStep::kind);
    if (!m_checkout.request.applies() || status() != Status::Ok || plan == m_steps.steps.end() ||
        !m_pass.postponed.isEmpty())
        return;
    QByteArrayList outputs;
    for (const ProjectRoot &other : others) {
        if (!m_root.dependsOn.contains(other.name()) || other.status() != Status::Ok ||
            !other.m_shortcuts.isRoutine())
            continue;
        if (const std::optional<QByteArray> state = other.currentState())
            outputs.append(SyncStamp::digestOfOutputs(*state));
    }
    if (outputs.size() != m_root.dependsOn.size())
        return;
    process::Command command = plan->process;
    command.folder = folder();
    m_shortcuts.noteInputs(command, outputs);
    const std::optional<QByteArray> state = currentState();
    if (!state || !isVerified())
        return;
    // The run's own check for drift is older than the question and the applies so far.
    if (m_applied.hasApplied &&
        !process::aside([this] { return isAsApplied(m_checkout.tree(), m_checkout.environment(), name()); }))
        return;
    // Recording an empty plan also shares the account, the project's UUID and the commit.
    const Observation &seen = m_decided.observed;
    const bool hasWork =
        std::ranges::contains(m_decided.forecast.changes.items, name(), &events::PendingItem::root) ||
        !m_decided.accounts.isEmpty() || !seen.newUuid.isEmpty() ||
        m_recorder.backend().hasPendingRecords(seen.commit);
    m_shortcut = m_shortcuts.find(*state, hasWork);
}

void ProjectRoot::takeShortcut()
{
    if (!m_shortcut || status() != Status::Ok)
        return;
    m_session.events.send(events::Skipped{name(), m_root.lifecycle, *m_shortcut});
    if (needsPlan())
        return;
    skipRest(tr("nothing has changed, and no drift was found"));
    m_gatedPlan = m_shortcuts.emptyPlan();
    sendNotesOfPlan();
    // Without a change, a missing role is only a warning.
    if (std::ranges::none_of(m_decided.observed.readiness, [this](const AccountReadiness &account) {
            return account.runtime == m_root.runtime && account.roles && account.roles->absent.isEmpty();
        }))
        missingRoleBlocks(m_checkout.inputsOf(m_root), m_gatedPlan.resources, m_applied.promisedRoles,
                          m_needsPromisedRole);
}

Result<QString> ProjectRoot::workingCopy(const PlannedStep &step)
{
    if (step.kind == StepKind::Init)
        shareLockFile(m_sibling, folder());
    return m_checkout.workingCopy(m_root).transform_error(
        [](const Error &error) { return Error{error.id, u"materialize: "_s + error.message}; });
}

QString ProjectRoot::reasonToSkip(const PlannedStep &step) const
{
    const RunRequest &request = m_checkout.request;
    if (step.kind == StepKind::Init)
        return !request.upgradeProviders && !request.migrateState.contains(name()) &&
                       isInitialized(step.process, {request.root, request.project()})
                   ? tr("already initialized")
                   : QString();
    const auto isUnneeded = [&](terraform::EffectKind effect) {
        return RootPass::carriesOut(step, effect) && !hasEffect(effect);
    };
    if (QString reason = m_pass.reasonToSkip(step); !reason.isEmpty())
        return reason;
    if (RootPass::carriesOut(step, terraform::EffectKind::DeleteLeftover) &&
        std::ranges::none_of(m_gate.sideEffects, [&](const events::SideEffect &one) {
            return one.step == terraform::EffectStep{one.kind, step.item, {}}.step();
        }))
        return tr("the state has it");
    if (isUnneeded(terraform::EffectKind::Detach))
        return tr("no volume is still attached");
    if (isUnneeded(terraform::EffectKind::UpdateInstances))
        return tr("no running instance needs an update");
    if (isUnneeded(terraform::EffectKind::GrantAccess))
        return tr("each instance has the access that it lists");
    if (isUnneeded(terraform::EffectKind::AssignAddresses))
        return tr("no instance lacks its address");
    // The first apply creates the state, which other root modules read.
    return meta::appliedRoots(m_checkout.meta()).contains(name()) ? RootRun::reasonToSkip(step) : QString();
}

Result<void> ProjectRoot::beforeStep(PlannedStep &step)
{
    if (m_checkout.request.isSpeculative()) {
        if (Result<void> isolated = isolateStep(step, m_root, m_checkout.request.root); !isolated)
            return isolated;
    }
    m_pass.adapt(step);
    if (step.kind == StepKind::Plan && m_shortcut)
        step.process.arguments.append(u"-refresh=false"_s);
    if (const RunRequest &request = m_checkout.request;
        step.kind == StepKind::Init && step.process.arguments.startsWith(u"init"_s) &&
        !request.upgradeProviders && !request.isSpeculative() && !request.migrateState.contains(name()) &&
        lacksOnlyModuleCalls(step.process, {request.root, request.project()}))
        step.process.arguments = {u"get"_s};
    if (step.kind == StepKind::Apply || step.kind == StepKind::Transition || step.kind == StepKind::Unmount)
        SyncStamp::remove(folder());
    if (step.kind == StepKind::Plan && !m_pass.postponed.isEmpty() &&
        lifecycle::itemKindOf(m_root) == aws::instancesKind) {
        if (Result<void> added = files::addUntilNextRefresh(
                folder(), u"csis_postponed_override.tf"_s,
                aws::placeholderOutputs(m_checkout.emitted().forEmission(), m_pass.postponed));
            !added)
            return added;
    }
    m_provider.prefer(step, m_root);
    if (step.kind == StepKind::ListEffects) {
        step.process.arguments += {u"--plan-json"_s, planJsonPath()};
        for (const QString &item : m_decided.options.undeclared)
            step.process.arguments += {u"--undeclare"_s, item};
    }
    const Result<void> guarded = guardStep(step);
    if (const auto &backend = m_recorder.backend().backend(); backend && step.kind == StepKind::Plan) {
        if (const std::optional<QByteArray> state = backend->lastState())
            m_session.runner->providers().expectState(step.process.folder, *state);
    }
    if (const auto &backend = m_recorder.backend().backend())
        repeatIfStateIsMissed(
            step, backend,
            lifecycle::unappliedProducers(m_checkout.emitted(), m_checkout.meta(), m_root).isEmpty());
    if (!guarded || step.kind != StepKind::Apply)
        return guarded;
    m_termination.lift();
    if (!m_outcome) { // not the teardown of ephemeral instances
        m_appliedPlan = m_gatedPlan;
        m_applyStep = step.id;
    }
    return m_recorder.begin(checks().emptyVolumes());
}

Result<void> ProjectRoot::guardStep(const PlannedStep &step)
{
    BackendGuard &backend = m_recorder.backend();
    // The teardown of ephemeral instances plans again.
    if (step.kind == StepKind::Plan && std::exchange(m_isPlanApplied, false)) {
        m_isChecked = false;
        return backend.refresh();
    }
    const bool isSideEffect = step.kind == StepKind::Transition || step.kind == StepKind::Unmount;
    if (m_isPlanApplied ||
        (!isSideEffect && step.kind != StepKind::ApplyCheck && step.kind != StepKind::Apply))
        return {};
    if (!std::exchange(m_isChecked, true)) {
        if (Result<void> held = m_recorder.acquire().and_then([&] { return backend.checkUnchanged(); });
            !held)
            return held;
        // An apply that was killed while the question was open may not have saved its state.
        if (const QList<gate::Block> blocks =
                backend.view() && backend.view()->state ? duplicates() : QList<gate::Block>();
            !blocks.isEmpty())
            return failure(u"run.stale"_s, gate::messagesOf(blocks).join(u'\n'));
    }
    // OpenTofu, run by hand or by a runner script, knows nothing of the lease.
    return isSideEffect ? backend.checkIdle() : Result<void>();
}

operations::PlanChecks ProjectRoot::checks() const
{
    return {m_gatedPlan, m_root, m_checkout.emitted(), m_checkout.meta(), m_decided.options.allowedChanges};
}

QList<gate::Block> ProjectRoot::duplicates() const
{
    return duplicateBlocks(m_checkout.inputsOf(m_root), m_approvals.accountOf(m_root.runtime),
                           checks().createdItems());
}

void ProjectRoot::sendNotesOfPlan() const
{
    if (const QStringList names = checks().unencryptedInstances(); !names.isEmpty())
        m_session.note(
            Notice::UnencryptedRoot,
            offering({tr("These instances have an unencrypted root volume: %1. Replacing an instance gives "
                         "it an encrypted one, and the files on the old one are lost.")
                          .arg(names.join(u", "_s)),
                      {Remedies::replace(names.size() == 1 ? names.first() : u"NAME"_s)}}),
            {.arguments = {{u"instances"_s, names.join(u", "_s)}},
             .advice = {{}, {Remedies::replace(names.first())}}});
    for (const events::Note &note : checks().backupNotes() + checks().addressNotes())
        m_session.sendNote(note);
    for (const QString &note : operations::foreignTagNotes(m_gatedPlan, m_checkout.meta()))
        m_session.note(Notice::ForeignTags, note);
    for (const events::Note &note : operations::lostRootTagNotes(m_gatedPlan))
        m_session.sendNote(note);
}

QList<gate::Block> ProjectRoot::reviewPlan()
{
    const QList<gate::Block> claimed = m_registrations.review(m_gatedPlan, m_gate.sideEffects);
    m_gate.unchanged = m_gate.unchanged && m_gate.sideEffects.isEmpty();
    if (m_outcome) // the teardown of ephemeral instances
        return {};

    gate::PlanTerms terms = checks().policyChanges();
    if (hasChanges())
        terms.insert(approvalTerms().value_or(gate::PlanTerms()));

    setReviewedPlan(terms);
    sendNotesOfPlan();

    QList<gate::Block> blocks;
    if (hasChanges() && terraform::estateAt(m_root.location).isEmpty())
        blocks = duplicates();
    else if (hasChanges() && !m_recorder.backend().isShared())
        blocks = checks().policyTagBlocks();
    blocks += checks().otherResourceBlocks(m_decided.removals) + checks().unimportedBlocks() +
              checks().startBlocks() + checks().formatBlocks() + checks().homeBlocks() +
              checks().addressBlocks() + checks().restorationBlocks(m_decided.options.restoredUsers) +
              missingRoleBlocks(m_checkout.inputsOf(m_root), m_gatedPlan.resources, m_applied.promisedRoles,
                                m_needsPromisedRole);
    for (gate::Block &block : blocks) {
        block.message = m_session.conceal(block.message);
        block.address = m_session.conceal(block.address);
        block.advice.sentence = m_session.conceal(block.advice.sentence);
    }
    if ((hasChanges() || !terms.isEmpty()) && !isWithinApproval())
        blocks += m_approvals.unreviewedBlocks(m_steps.parent, terms, m_gate, runFile(u".plan.json"_s));
    if (const QString problem =
            m_gate.sideEffects.isEmpty() ? QString() : m_recorder.backend().leaseProblem();
        !problem.isEmpty())
        m_session.note(Notice::NoLease,
                       tr("Nothing keeps other runs out while this one works, so the plan is checked again "
                          "before each step. Cause: %1")
                           .arg(problem),
                       {.arguments = {{u"cause"_s, problem}}});
    return blocks + claimed;
}

Result<void> ProjectRoot::afterStep(const PlannedStep &step, const process::Outcome &outcome)
{
    using enum ApplyRecorder::Outcome;
    if (step.kind == StepKind::Init && outcome.ok())
        markInitialized(step.process, {m_checkout.request.root, m_checkout.request.project()});
    else if (step.kind == StepKind::Plan)
        explainFailedPlan(outcome.exitCode);
    else if (step.kind == StepKind::ListEffects)
        readSideEffects(step, outcome);
    else if (step.kind == StepKind::Apply && m_outcome != Applied)
        m_outcome = outcome.ok() ? Applied : Partial;
    if (step.kind == StepKind::Apply)
        m_registrations.retire(outcome.ok());
    if (step.kind == StepKind::Apply || step.kind == StepKind::Transition || step.kind == StepKind::Unmount)
        m_audit.noteStep(m_gate);
    m_applied.hasApplied |= step.kind == StepKind::Apply;
    m_isPlanApplied = m_isPlanApplied || step.kind == StepKind::Apply;
    m_hasSentUpdates |= RootPass::carriesOut(step, events::EffectKind::UpdateInstances);
    m_hasGranted |= RootPass::carriesOut(step, events::EffectKind::GrantAccess);
    goOnAfter(step, outcome.ok());
    const auto &backend = m_recorder.backend().backend();
    if (backend && step.kind == StepKind::Apply)
        expectAppliedState(*backend, m_gatedPlan, outcome.ok());
    if (backend && step.kind == StepKind::Plan && outcome.ok() && hasMissedState(*backend, folder()))
        return failure(
            u"state.absent"_s,
            tr("OpenTofu finds no state for %1, although this run has read one. Nothing was changed "
               "there. Run again.")
                .arg(lifecycle::shownName(m_checkout.emitted(), name())));
    return {};
}

void ProjectRoot::goOnAfter(const PlannedStep &step, bool succeeded)
{
    const bool movesVolumes = m_root.lifecycle != "storage"_L1 && hasEffect(events::EffectKind::Detach);
    if (succeeded) {
        m_pass.noteDone(step);
        if (!RootPass::carriesOut(step, events::EffectKind::Detach))
            return;
        for (const events::SideEffect &effect : std::as_const(m_gate.sideEffects)) {
            if (effect.kind == events::EffectKind::Detach)
                m_applied.changedOutsidePlans.insert(effect.id);
        }
        // The saved plan would detach and attach them at the same time.
        if (movesVolumes)
            startNextPass();
        return;
    }
    m_hasFailedAtItem = step.kind == StepKind::Apply || !step.item.isEmpty();
    const QString log = QString::fromUtf8(contentsOf(m_session.folder->log(step.id)));
    // A local state is locked only while its holder lives.
    if (const std::optional<StateLock> lock = StateLock::in(log);
        lock && m_recorder.backend().isShared() && !m_root.location.startsWith("local:"_L1))
        m_session.block(lockBlock(name(), *lock));
    for (const auto &error : runreview::FailureCause::errorsIn(log)) {
        const QString module = moduleCallOf(error.address);
        const QList<events::PendingItem> &pending = m_decided.forecast.changes.items;
        const auto failed = std::ranges::find(
            pending, module, [](const events::PendingItem &one) { return aws::moduleAddress(one.ref()); });
        if (failed != pending.end())
            m_applied.progress.failures.insert(
                module, {u"apply.failed"_s,
                         tr("That failed: %1").arg(offering(error.advice(failed->name))),
                         {},
                         error.advice(failed->name)});
    }
    const QString item = m_pass.itemOf(step);
    // After another side effect, the generated files may no longer describe what is left to do.
    if (item.isEmpty() || m_outcome || m_session.stopped() || m_pass.hasDone(StepKind::Transition))
        return;
    const QStringList names = operations::withReceivers(m_root, m_checkout.emitted(), m_checkout.meta(),
                                                        m_pass.postponed + QStringList{item});
    const bool hasOtherWork =
        checks().changesOtherThan(names) ||
        std::ranges::any_of(m_gate.sideEffects, [&](const events::SideEffect &one) {
            return one.kind == events::EffectKind::UpdateInstances && !names.contains(one.item.name);
        });
    if (!hasOtherWork || !operations::canPostpone(m_root, m_checkout.meta(), names))
        return;
    m_session.console.say(tr("%1: going on without %2").arg(name(), names.join(u", "_s)));
    m_pass.postponed = names;
    startNextPass();
}

bool ProjectRoot::changesOutputOf(const QString &storage) const
{
    return terraform::estateAt(m_root.location).isEmpty()
               ? m_terms && m_terms->contains(u"output.storage_"_s + hclLabel(storage))
               : hasChanges();
}

void ProjectRoot::applyAllBut(const QStringList &names)
{
    if (!m_root.mayApply || !checks().changesOtherThan(names) ||
        !operations::canPostpone(m_root, m_checkout.meta(), names) || !requireApproval())
        return;
    m_pass.postponed = names;
    startNextPass();
    runRest();
    if (status() != Status::Ok || m_hasFailedAtItem)
        return;
    noteFinishedItems();
    if (m_session.require(m_recorder.recordPass()) != StageResult::Done)
        return setStatus(Status::Failed);
    m_outcome.reset();
    m_pass.postponed.clear();
    startNextPass();
}

void ProjectRoot::noteFinishedItems()
{
    const bool hasFailed = m_outcome == ApplyRecorder::Outcome::Partial;
    QSet<model::ItemRef> items = m_pass.finishedItems(
        m_appliedPlan, hasFailed
                           ? std::optional(QString::fromUtf8(contentsOf(m_session.folder->log(m_applyStep))))
                           : std::nullopt);
    for (const events::SideEffect &effect : std::as_const(m_gate.sideEffects)) {
        if (effect.kind == events::EffectKind::AssignAddresses && !m_pass.hasDone(effect.kind))
            items.remove(effect.item);
    }
    m_recorder.setFinished(items);
}

void ProjectRoot::explainFailedPlan(int exitCode) const
{
    if (exitCode == 2 && m_checkout.request.migrateState.contains(name()))
        m_session.console.say(tr("%1: the plan at the new location shows changes, so the migration is not "
                                 "recorded; the old state is untouched")
                                  .arg(name()));
    if (exitCode != 1)
        return;
    forgetInitialized(folder());
    SyncStamp::remove(folder());
    // OpenTofu reports only that a state is missing.
    const QStringList producers =
        lifecycle::unappliedProducers(m_checkout.emitted(), m_checkout.meta(), m_root);
    if (!producers.isEmpty())
        m_session.console.say(tr("%1 reads the state of %2, which no run has applied yet; apply that first")
                                  .arg(name(), producers.join(u", "_s)));
}

void ProjectRoot::readGateResult(const process::Outcome &outcome)
{
    RootRun::readGateResult(outcome);
    // A refresh can find what no observation compares, and the next apply must not overlook that.
    if (!std::exchange(m_shortcut, std::nullopt) && hasChanges())
        SyncStamp::remove(folder());
    for (events::Change &change : m_gate.changes) {
        change.declaredBy = m_root.sanctions.value(change.sanctionedBy);
        if (QStringList &advice = m_applied.progress.refusals[moduleCallOf(change.address)];
            !change.explanation.isEmpty() && !advice.contains(change.explanation))
            advice.append(change.explanation);
    }
    for (const gate::ResourceChange &one : std::as_const(m_gatedPlan.drift)) {
        if (m_gate.drift &&
            m_applied.changedOutsidePlans.contains(one.before["volume_id"_L1].toString(one.priorId()))) {
            m_gate.drift->vanished.removeAll(one.address);
            m_gate.drift->changed.removeAll(one.address);
        }
    }
    if (const meta::AppliedRoot applied = meta::appliedRoots(m_checkout.meta()).value(name());
        m_gate.drift && std::ranges::any_of(applied.revoked, [&](const meta::Revocation &one) {
            return one.run >= applied.run;
        }))
        m_gate.drift->changed.removeIf([](const QString &address) { return gate::isAccountList(address); });
    // Without a state, every output is new in every plan.
    if (m_terms && !terraform::estateAt(m_root.location).isEmpty()) {
        m_terms->removeIf([](const auto &term) { return term.key().startsWith("output."_L1); });
        m_gate.unchanged = m_terms->isEmpty();
    }
}

void ProjectRoot::readSideEffects(const PlannedStep &step, const process::Outcome &outcome)
{
    if (outcome.ok()) {
        const Concealer concealer(m_session.opened);
        const QString file = folder() + u'/' + sideEffectsFile;
        const QByteArray listed = concealer.isNeeded() ? concealer.json(contentsOf(file)) : contentsOf(file);
        const QJsonValue effects = QJsonDocument::fromJson(listed)["effects"_L1];
        if (!effects.isArray())
            rejectUnreadable(file);
        m_gate.sideEffects = events::sideEffectsFrom(effects);
        m_gate.sideEffects.removeIf(
            [](const events::SideEffect &one) { return one.kind == events::EffectKind::CheckDetached; });
    } else {
        // The log begins with the command line.
        const QString log = QString::fromUtf8(contentsOf(m_session.folder->log(step.id)));
        m_gate.verdict = status() == Status::Refused ? gate::Outcome::Refused : gate::Outcome::NotEvaluated;
        m_gate.rule = u"side-effect"_s;
        m_gate.blocks = {{m_gate.rule, log.trimmed().section(u'\n', 1)}};
        m_gate.blocks.first().advice = outcome.advice;
    }
    m_gate.unchanged = m_gate.unchanged && m_gate.passed() && m_gate.sideEffects.isEmpty();
}

// The apply check compares the generated files and the modules.
Result<void> ProjectRoot::checkStillCurrent()
{
    return m_approvals.confirm(m_root).transform(
        [this] { m_recorder.setAccount(m_approvals.accountOf(m_root.runtime)); });
}

Result<void> ProjectRoot::record()
{
    if (!needsPlan()) { // findShortcut() has shown that there is nothing to record
        if (status() == Status::Ok) {
            m_recorder.announceResources(m_shortcuts.state());
            m_applied.progress.roots.append(name());
            m_termination.enforce();
        }
        return {};
    }
    Result<void> recorded = recordOutcome();
    const bool wasApplied = m_outcome == ApplyRecorder::Outcome::Applied;
    if (const std::optional<QByteArray> state =
            recorded && status() == Status::Ok &&
                    (wasApplied || m_outcome == ApplyRecorder::Outcome::Unchanged)
                ? currentState()
                : std::nullopt)
        m_shortcuts.noteInSync(*state, wasApplied);
    if (const auto entry = m_audit.entry(recorded ? status() : Status::Failed))
        m_applied.history.append(*entry);
    return recorded;
}

Result<void> ProjectRoot::recordOutcome()
{
    using enum ApplyRecorder::Outcome;
    const auto discard = qScopeGuard([this] { m_recorder.close(); });
    if (!m_outcome && hasSkippedApply())
        m_outcome = Unchanged;
    if (m_hasFailedAtItem || (status() == Status::Ok && !m_pass.postponed.isEmpty()))
        setStatus(Status::Failed);
    if (m_outcome == Partial || (m_outcome && !m_pass.postponed.isEmpty()))
        noteFinishedItems();
    const bool wasApplied = m_outcome == Applied;
    if (m_outcome ? !m_pass.postponed.isEmpty() : m_pass.hasDone(StepKind::Apply))
        m_outcome = Partial;
    if (!m_outcome)
        return {};
    const meta::MetaState before = m_checkout.meta();
    Result<void> confirmed;
    const Result<void> recorded =
        m_recorder.record(m_outcome == Applied && status() != Status::Ok ? Incomplete : *m_outcome, [&] {
            const auto audit = qScopeGuard(
                [&] { m_audit.share(confirmed && checkEphemerals() ? status() : Status::Failed); });
            if (m_outcome == Unchanged || m_session.stopped())
                return;
            const Result<void> granted =
                m_hasGranted ? Result<void>() : grantAfterFailure(m_checkout, m_root, m_gate.sideEffects);
            confirmed = awaitReports(m_checkout, m_root, before, m_appliedPlan,
                                     m_hasSentUpdates ? QList<events::SideEffect>() : m_gate.sideEffects,
                                     m_applyStep);
            confirmed = granted.and_then([&] { return confirmed; });
        });
    if (wasApplied || m_outcome != Partial)
        dropReceipts();
    if (!recorded && m_outcome == Unchanged && recorded.error().id == "run.stale"_L1)
        return recorded;
    if (!recorded)
        return failure(recorded.error().id, tr("%1 was applied but not recorded: %2")
                                                .arg(lifecycle::shownName(m_checkout.emitted(), name()),
                                                     recorded.error().message));
    if (m_outcome != Partial && status() == Status::Ok)
        m_applied.progress.roots.append(name());
    if (m_outcome != Partial)
        m_termination.lift();
    m_termination.enforce();
    if (wasApplied)
        m_registrations.addAltNames();
    if (confirmed && wasApplied && m_recorder.state())
        confirmed = requireRootTags(m_checkout, m_root, m_appliedPlan, *m_recorder.state());
    return confirmed && status() == Status::Ok ? checkEphemerals() : confirmed;
}

// A receipt is valid for one detach only.
void ProjectRoot::dropReceipts() const
{
    for (const QString &copy : {QDir(m_checkout.request.root).absoluteFilePath(m_root.folder), folder()}) {
        const QString path = copy + u'/' + gate::receiptFolder;
        if (QFileInfo(path).isSymLink() ? !QFile::remove(path) : !QDir(path).removeRecursively())
            m_session.console.say(tr("Cannot remove the used unmount receipts in %1").arg(path));
    }
}

// With `on_failure: teardown`, the instance is destroyed first and its failed verification fails the run
// afterwards.
Result<void> ProjectRoot::checkEphemerals() const
{
    QStringList failures;
    for (const model::Instance &instance : m_checkout.emitted().instances) {
        if (!instance.ephemeral || instance.type != name())
            continue;
        const yaml::Record last =
            operations::lastVerification(m_checkout.meta(), instance.name, m_session.id);
        if (!last.isNull() && !last[u"ok"_s].boolean())
            failures.append(u"instance %1 failed verification: %2"_s.arg(instance.name,
                                                                         operations::recordedFaults(last)));
    }
    return failures.isEmpty() ? Result<void>() : failure(u"verify.failed"_s, failures.join(u'\n'));
}

} // namespace csis::runs
