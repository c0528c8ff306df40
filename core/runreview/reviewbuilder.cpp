// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/reviewbuilder.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/config/singlefileloader.h"
#include "core/pending/changetext.h"
#include "core/rules/rules.h"
#include "core/runreview/changerows.h"
#include "core/runreview/failurecause.h"
#include "core/runreview/warningnotes.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runreview {

namespace {

using Choice = events::Answer::Choice;

constexpr qsizetype errorOutputLimit = 2000;
constexpr int gateBlockedExitCode = 3;

QString withoutColours(QString text)
{
    static const QRegularExpression decoration(u"\\x1b\\[[0-9;]*m|[╷│╵]"_s);
    return text.remove(decoration).trimmed();
}

QString failureHeading(const events::Step &step)
{
    if (!step.storage.isEmpty())
        return ReviewBuilder::tr("%1 could not be unmounted from %2").arg(step.storage, step.item);
    if (!step.item.isEmpty())
        return ReviewBuilder::tr("A step for %1 failed").arg(step.item);
    return step.kind <= events::StepKind::Gate || step.kind == events::StepKind::ListEffects
               ? ReviewBuilder::tr("The plan could not be made")
               : ReviewBuilder::tr("The apply failed");
}

void addAdvice(RunBlock &block, const QString &message, const Advice &advice)
{
    block.sentences.append(advice.sentenceOr(message));
    for (const csis::Remedy &remedy : advice.remedies) {
        if (!block.remedies.contains(Remedy{remedy}))
            block.remedies.append({remedy});
    }
}

// Only the module of an ephemeral instance has an index, so a durable instance of that name never counts.
bool onlyRemovesEphemeral(const ItemChanges &planned)
{
    const QString module = aws::moduleAddress(planned.item) + u"[0]."_s;
    return planned.action == ReviewAction::Destroy && !planned.blocked && !planned.isExposed &&
           planned.effects.count(events::EffectKind::Stop) == planned.effects.size() &&
           std::ranges::all_of(planned.resources, [&](const ResourceChange &change) {
               return change.action == ReviewAction::Destroy && change.address.startsWith(module);
           });
}

cost::Difference priceOf(const events::PendingItem &item)
{
    return {.monthly = item.monthly, .addsUsage = item.addsUsage, .hasUnknown = item.hasUnknownPrice};
}

} // namespace

bool ReviewBuilder::addEvent(const events::Event &event)
{
    if (m_time.isEmpty()) {
        m_run = event.run;
        m_time = event.time;
    }
    if (const auto *output = event.as<events::Output>(); output && output->stream == "stderr"_L1) {
        QString &tail = m_errorOutput[output->step];
        tail = (tail + output->text).right(errorOutputLimit);
    }
    if (const auto *output = event.as<events::Output>();
        output && output->stream == "stdout"_L1 &&
        m_steps.value(output->step).kind == events::StepKind::Transition) {
        m_activity = {m_steps.value(output->step), output->text.trimmed().section(u'\n', -1)};
        return true;
    }
    return events::deliver(event, *this);
}

void ReviewBuilder::take(const events::RunStarted &started)
{
    m_started = started;
    m_gates.setKind(started.kind);
}

void ReviewBuilder::take(const Diagnostic &diagnostic)
{
    if (diagnostic.severity == Severity::Error)
        m_validationErrors.append(diagnostic);
    else if (diagnostic.severity == Severity::Warning && m_started.kind == events::RunKind::Project &&
             !rules::isPendingChange(diagnostic)) // the rows have those
        m_validationWarnings.append(diagnostic);
}

void ReviewBuilder::take(const events::TargetChecked &target)
{
    for (const events::Account &one : target.accounts)
        m_accounts.append(one.region.isEmpty() ? one.account : u"%1 · %2"_s.arg(one.account, one.region));
    m_accounts.removeAll(QString());
    m_accounts.removeDuplicates();
}

void ReviewBuilder::take(const events::Blocked &blocked)
{
    RunBlock &block = m_blocks.emplace_back(tr("This run needs a decision"), QStringList{blocked.message});
    block.rules = {blocked.id};
    if (blocked.items.size() == 1 && blocked.items.first().kind != aws::accountsKind)
        block.item = blocked.items.first();
    if (blocked.id == "behind"_L1 || blocked.id == "revoked"_L1)
        block.remedies.append({Remedies::getChanges()});
    addAdvice(block, blocked.message, blocked.advice);
}

void ReviewBuilder::take(const events::StepsPlanned &planned)
{
    for (const events::Step &step : planned.steps) {
        m_steps.insert(step.id, step);
        if (!step.root.isEmpty() && !m_roots.contains(step.root) && m_started.kind != events::RunKind::Bake)
            m_roots.insert(step.root, {});
    }
}

void ReviewBuilder::take(const events::StepFinished &finished)
{
    const events::Step step = m_steps.value(finished.step);
    const QString output = m_errorOutput.take(finished.step);
    m_activity.reset();
    const int exitCode = finished.exit.value_or(0);
    const bool isReportedAsBlock = exitCode == gateBlockedExitCode &&
                                   (finished.advice.isEmpty() || step.kind == events::StepKind::ListEffects);
    if (finished.skipped || (step.parent.isEmpty() && step.command.isEmpty()) || isReportedAsBlock)
        return;
    if (exitCode == 0 && m_started.kind == events::RunKind::Bake) {
        finishBakeStep(finished.step);
        return;
    }
    if (exitCode == 0) {
        m_roots[step.root].applied |= step.kind == events::StepKind::Apply;
        return;
    }
    RunBlock block{tr("Step “%1” of %2 failed with exit code %3").arg(step.title, step.root).arg(exitCode),
                   {finished.reason, withoutColours(output)}};
    block.reasons.removeAll(QString());
    if (!step.storage.isEmpty()) {
        block.item = {u"instances"_s, step.item};
        block.sentences = {tr("It stays attached, and the log has the cause. Try again, or unmount it "
                              "yourself and confirm that.")};
        block.remedies.append(GateReview::unmountRemedy(step.item, step.storage));
    }
    if (!finished.advice.isEmpty())
        addAdvice(block, {}, finished.advice);
    if (block.sentences.isEmpty() && m_started.kind == events::RunKind::Project)
        block.sentences = FailureCause::summariesIn(withoutColours(output));
    block.step = step.id;
    if (m_started.kind == events::RunKind::Project || m_started.kind == events::RunKind::Bootstrap)
        block.heading = failureHeading(step);
    m_failures += FailureCause::explain(block, withoutColours(output), m_gates);
}

// A bake has one review for all its builds, each of which is a side effect with a step of its own.
void ReviewBuilder::finishBakeStep(const QString &step)
{
    for (RootReport &root : m_roots) {
        if (!root.gate)
            continue;
        root.finishedSteps.append(step);
        root.applied = std::ranges::all_of(root.gate->sideEffects, [&](const events::SideEffect &build) {
            return root.finishedSteps.contains(build.step);
        });
    }
}

void ReviewBuilder::take(const events::ResourceProgress &progress)
{
    m_roots[progress.root].progress[progress.address].insert(progress.action, progress);
}

void ReviewBuilder::take(const events::Skipped &skipped)
{
    m_skipped.append(skipped);
    m_roots[skipped.root].isUnplanned = skipped.what == events::Skipped::What::Plan;
}

void ReviewBuilder::take(const events::Forecast &forecast)
{
    m_forecast = forecast;
    for (const events::PendingItem &item : forecast.items)
        m_gates.addName(item.kind, item.name);
}

void ReviewBuilder::take(const events::Estate &estate)
{
    m_estate = estate;
    RootReport &root = m_roots[estate.estate];
    PlanDetails &details = root.details.emplace();
    for (const events::EstateChange &change : estate.changes) {
        if (change.isDeposed && root.ids.contains(change.address))
            continue; // they follow the current objects
        root.ids.insert(change.address, change.id);
        details.changes.insert(change.address, change.attributes);
    }
}

void ReviewBuilder::take(const events::Plan &plan)
{
    RootReport &root = m_roots[plan.root];
    if (plan.pass && root.applied && root.gate)
        m_earlierPasses += m_gates.itemsOf(root);
    if (!m_estate)
        root = {};
    root.plan = plan;
}

void ReviewBuilder::take(const events::Ask &ask)
{
    if (ask.root.isEmpty()) {
        m_nameQuestion = ask;
        return;
    }
    m_roots[ask.root].asked = true;
    m_roots[ask.root].plan.digest = ask.digest;
}

void ReviewBuilder::take(const events::Note &note)
{
    if (!std::ranges::contains(m_notices, note.message, &events::Note::message))
        m_notices.append(note);
}

void ReviewBuilder::take(const events::Answer &answer)
{
    m_hasApproval |= answer.answer == Choice::Yes;
    m_nameQuestion.reset();
    if (answer.root.isEmpty())
        return;
    m_roots[answer.root].asked = false;
    m_roots[answer.root].answer = answer.answer;
}

void ReviewBuilder::setPlanDetails(const QString &root, const PlanDetails &details)
{
    m_roots[root].details = details;
}

void ReviewBuilder::addNames(const config::Configuration &configuration, const meta::MetaState &state)
{
    m_isSingleFile = configuration.isSingleFile;
    for (const QString &name : state.storageState.keys())
        m_gates.addName(u"storages"_s, name);
    for (const QString &name : state.launchParams.keys() + state.instanceState.keys())
        m_gates.addName(u"instances"_s, name);
    for (const model::Storage &storage : configuration.storages)
        m_gates.addName(storage.kind, storage.name);
    for (const model::Instance &instance : configuration.instances)
        m_gates.addName(instance.kind, instance.name);
}

bool ReviewBuilder::processEnded(bool stoppedByUser, const QString &errorOutput, bool failed)
{
    if (m_finished && !(failed && m_finished->exit == 0))
        return false;
    m_finished = {.verdict = stoppedByUser ? events::RunVerdict::Stopped : events::RunVerdict::Failed,
                  .exit = 1,
                  .reason = errorOutput.isEmpty() ? tr("The process exited without reporting a result.")
                                                  : errorOutput.right(errorOutputLimit).trimmed()};
    return true;
}

QMap<QString, QString> ReviewBuilder::planFiles() const
{
    QMap<QString, QString> files;
    for (const auto &[name, root] : m_roots.asKeyValueRange()) {
        if (!root.plan.path.isEmpty())
            files.insert(name, root.plan.path);
    }
    return files;
}

void ReviewBuilder::addRoot(Review &review, const RootReport &root) const
{
    for (const events::Resources::Resource &one : root.resources)
        review.resources.append({{one.kind + u's', one.name}, one.id, one.address});
    const bool isLoading = !root.details && !root.plan.path.isEmpty();
    review.loading |= isLoading;
    if (!root.gate) {
        review.items += m_gates.itemsOf(root.waiting);
        return;
    }
    const events::Gate &gate = *root.gate;
    const QList<ItemChanges> items = m_gates.itemsOf(root);
    review.items += items;
    review.gates.append(gate);
    if (!gate.passed())
        review.blocks += m_gates.blocksOf(gate);
    if (gate.passed() && !items.isEmpty() && !root.answer && !root.applied)
        review.approvable.insert(gate.root, root.plan.digest);
    const events::Drift drift = gate.drift.value_or(events::Drift());
    for (const QString &address : drift.vanished)
        review.drift.append({m_gates.itemAt(address, gate.root), address, true, {}});
    const auto isTainted = [&gate](const QString &address) { // its state is only half written
        const auto change = std::ranges::find(gate.changes, address, &events::Change::address);
        return change != gate.changes.end() && change->actionReason == "replace_because_tainted"_L1;
    };
    // A resource that differs from its state only by provider normalization has not drifted.
    const auto attributes = root.details.value_or(PlanDetails()).drift;
    for (const QString &address : drift.changed) {
        if (!isLoading && !isTainted(address) &&
            (!attributes.contains(address) || !attributes[address].isEmpty()))
            review.drift.append({m_gates.itemAt(address, gate.root), address, false, attributes[address]});
    }
}

void ReviewBuilder::addEstate(Review &review) const
{
    const events::Estate &estate = *m_estate;
    for (const auto &[address, id] : estate.released) {
        const model::ItemRef ref{resourceKind, address};
        if (!std::ranges::contains(review.items, ref, &ItemChanges::item))
            review.items.append(
                {.item = ref,
                 .root = estate.estate,
                 .action = ReviewAction::Forget,
                 .resources = {{address, ReviewAction::Forget, {}, id}},
                 .notes = {tr("Its ownership tags are removed, and it stays in AWS.")},
                 .applied = m_finished && m_finished->exit == 0 && m_roots[estate.estate].applied});
    }
    const auto note = [&review](const QString &text) {
        if (!review.warnings().contains(text))
            review.notices.append(events::makeNote(events::Notice::Estate, text));
    };
    std::ranges::for_each(estate.notes, note);
    for (const auto &[type, error] : estate.foreign.notSearched.asKeyValueRange())
        note(tr("Could not search %1 for resources to adopt: %2").arg(type, error));
    if (m_roots[estate.estate].applied)
        return;
    for (const events::AdoptionCandidate &candidate : estate.foreign.candidates) {
        if (!candidate.blocks)
            note(tr("%1 would be created, although the similar %2 exists. You can adopt it instead.")
                     .arg(candidate.address, candidate.id));
    }
    if (estate.known == 0 && estate.hasChanges() && estate.released.isEmpty() && estate.kept.isEmpty())
        note(tr("This estate has no resources yet. If the folder was applied before, with a "
                "state or under another estate name, this creates duplicates."));
}

void ReviewBuilder::addForecast(Review &review) const
{
    QList<events::PendingItem> &expected = review.expected.emplace();
    for (const events::PendingItem &one : m_forecast->items) {
        if (!one.root.isEmpty() && !m_roots.value(one.root).gate)
            expected.append(one);
        for (ItemChanges &planned : review.items) {
            if (one.isEphemeral && planned.item == one.ref() && onlyRemovesEphemeral(planned)) {
                planned.isTeardown = true;
                planned.destroysData = false;
            }
        }
        if (one.action != events::PendingItem::Action::Create || one.kind != "storages"_L1)
            continue;
        // No apply ever finished this storage, so no instance has mounted it.
        const auto planned =
            std::ranges::find(review.items, model::ItemRef{one.kind, one.name}, &ItemChanges::item);
        if (planned != review.items.end() && !planned->blocked && planned->effects.isEmpty() &&
            std::ranges::all_of(planned->resources, [](const ResourceChange &change) {
                return change.isTainted || change.action == ReviewAction::Create;
            }))
            planned->destroysData = false;
    }
    for (const events::PendingItem &one : m_forecast->drift) {
        if (m_roots.value(one.root).gate)
            continue;
        expected.removeIf([&](const events::PendingItem &other) { return other.ref() == one.ref(); });
        expected.append(one);
    }
}

void ReviewBuilder::addCosts(Review &review) const
{
    QHash<model::ItemRef, cost::Difference> differences;
    std::optional<cost::Difference> total;
    QSet<model::ItemRef> tornDown;
    for (const ItemChanges &item : std::as_const(review.items)) {
        if (item.isTeardown)
            tornDown.insert(item.item);
    }
    for (const auto &[name, root] : m_roots.asKeyValueRange()) {
        review.hasUnplannedRoots |= !root.gate && !name.isEmpty() && !m_forecast;
        if (!root.gate || root.gate->unchanged)
            continue;
        const bool isPriced = root.details && root.details->error.isEmpty() && !root.plan.path.isEmpty();
        const cost::PlanCost plan = isPriced ? root.details->cost : cost::PlanCost();
        cost::Difference sum{.hasUnknown = !isPriced};
        for (const auto &[address, difference] : plan.differences.asKeyValueRange()) {
            const model::ItemRef item = m_gates.itemAt(address, name);
            if (tornDown.contains(item))
                continue;
            differences[item] += difference;
            sum += difference;
        }
        review.priceSources += plan.sources;
        if (review.status != Review::Status::AwaitingApproval || review.approvable.contains(name))
            total = total.value_or(cost::Difference()) += sum;
    }
    for (const events::PendingItem &one : review.expected.value_or(QList<events::PendingItem>()))
        total = total.value_or(cost::Difference()) += priceOf(one);
    // Only the last plan of a root module has prices.
    for (const events::PendingItem &one : forecast().items) {
        if (differences.contains(one.ref()) ||
            !std::ranges::contains(m_earlierPasses, one.ref(), &ItemChanges::item))
            continue;
        differences.insert(one.ref(), priceOf(one));
        if (review.status != Review::Status::AwaitingApproval)
            total = total.value_or(cost::Difference()) += priceOf(one);
    }
    // The snapshot of a deleted volume is a side effect, so no plan has its price.
    for (const events::PendingItem &one : forecast().items) {
        if (one.snapshotMonthly > 0 && total && differences.contains(one.ref()))
            total->addsUsage = differences[one.ref()].addsUsage = true;
    }
    review.priceSources.removeDuplicates();
    for (ItemChanges &item : review.items)
        item.cost = differences.value(item.item);
    if (!review.loading && !review.items.isEmpty() && review.kind != events::RunKind::Stateless &&
        review.kind != events::RunKind::Bake)
        review.cost = total;
}

QStringList ReviewBuilder::rootNotes() const
{
    if (m_started.options.isDryRun())
        return {};
    QStringList notes;
    QStringList applied;
    QStringList passed;
    QStringList unchanged;
    QStringList unplanned;
    for (const auto &[name, root] : m_roots.asKeyValueRange()) {
        if (root.isUnplanned)
            continue; // `skipped` has it
        if (!root.gate)
            unplanned.append(root.waiting.producers.isEmpty()
                                 ? name
                                 : tr("%1 (needs %2 to be applied first)")
                                       .arg(name, root.waiting.producers.join(u", "_s)));
        else if (root.applied)
            applied.append(name);
        else if (root.gate->passed())
            (root.gate->unchanged ? unchanged : passed).append(name);
        if (root.details && !root.details->error.isEmpty())
            notes.append(tr("Cannot show the attribute changes of %1: %2.").arg(name, root.details->error));
    }
    const auto add = [&](const QString &sentence, const QStringList &names) {
        if (!names.isEmpty())
            notes.append(sentence.arg(names.join(u", "_s)));
    };
    add(tr("Applied: %1."), applied);
    add(tr("Passed the gate: %1."), passed);
    add(tr("No changes: %1."), unchanged);
    add(m_finished ? tr("Not planned: %1.") : tr("Not planned yet: %1."), unplanned);
    return notes;
}

Review::Status ReviewBuilder::statusOf(const Review &review) const
{
    using enum Review::Status;
    const auto any = [this](auto predicate) { return std::ranges::any_of(m_roots, predicate); };
    if (!m_finished) {
        if (m_nameQuestion || any(&RootReport::asked))
            return AwaitingApproval;
        if (any([](const RootReport &root) {
                return (root.answer == Choice::Yes || !root.progress.isEmpty()) && !root.applied;
            }))
            return Applying;
        return m_time.isEmpty() ? None : Running;
    }
    if (m_finished->verdict == events::RunVerdict::Stopped)
        return Stopped;
    if (m_finished->verdict == events::RunVerdict::Refused || !review.blocks.isEmpty())
        return Blocked;
    const bool declined = any([](const RootReport &root) { return root.answer == Choice::No; });
    if (m_finished->cancelled.value_or(declined) && m_failures.isEmpty())
        return Cancelled;
    if (m_finished->exit != 0)
        return Failed;
    if (m_started.options.isDryRun())
        return DryRunPassed;
    // A bake that was only planned lists what is due in its notes.
    if (m_started.kind == events::RunKind::Bake && m_started.options.stopsAtGate())
        return Planned;
    // A stateless apply without changes only writes records and outputs.
    if (any(&RootReport::applied) && !(m_estate && review.items.isEmpty()))
        return Applied;
    const bool hasCompared = m_remaining || (m_started.options.applies() &&
                                             events::meaningOf(m_notices) != events::Note::Meaning::Nothing);
    // A policy such as `protect` changes only meta-state.
    if (m_forecast && std::ranges::any_of(m_forecast->items, pending::isApplicable))
        return hasCompared && review.items.isEmpty() ? Applied : Planned;
    const auto mayChange = [](const RootReport &root) {
        return root.gate ? !root.gate->unchanged : !root.isUnplanned;
    };
    return review.items.isEmpty() && !any(mayChange) ? NoChanges : Planned;
}

void ReviewBuilder::addFailures(Review &review) const
{
    for (const RunBlock &failure : m_failures) {
        const events::Step step = m_steps.value(failure.step);
        const std::optional<events::Gate> gate = m_roots.value(step.root).gate;
        // A gate that cannot evaluate the plan also fails its step. That is shown once, with the log.
        const bool isOfGate = step.kind == events::StepKind::Gate && gate && !gate->passed();
        const auto shown =
            isOfGate ? std::ranges::find(review.blocks, gate->root, &RunBlock::root) : review.blocks.end();
        if (shown == review.blocks.end())
            review.blocks.append(failure);
        else
            shown->step = failure.step;
    }
}

void ReviewBuilder::addErrors(Review &review) const
{
    if (!m_validationErrors.isEmpty()) {
        RunBlock &block = review.blocks.emplace_back(tr("The configuration has errors"));
        for (const Diagnostic &error : m_validationErrors) {
            block.reasons.append(error.message);
            block.rules.append(error.id);
            addAdvice(block, error.message, error.advice);
        }
    }
    if (review.status == Review::Status::Failed && review.blocks.isEmpty())
        addAdvice(review.blocks.emplace_back(tr("The run failed"), QStringList{m_finished->reason}),
                  m_finished->reason, m_finished->advice);
}

Review ReviewBuilder::build() const
{
    Review review{.run = m_run,
                  .kind = m_started.kind,
                  .started = QDateTime::fromString(m_time, Qt::ISODateWithMs),
                  .sandbox = m_started.target.kind == "sandbox"_L1,
                  .accounts = m_accounts,
                  .blocks = m_blocks,
                  .notes = rootNotes(),
                  .notices = notesWithWarnings(m_validationWarnings, m_notices),
                  .remaining = m_remaining,

                  // An unattended apply can revoke access even though it is blocked.
                  .isUntouched = !m_hasApproval && (m_started.options.asks() || !m_started.options.applies()),
                  .isSingleFile = m_isSingleFile,
                  .skipped = m_skipped};
    for (const auto &[name, root] : m_roots.asKeyValueRange()) {
        addRoot(review, root);
        if (root.asked)
            review.approvable.insert(name, root.plan.digest);
    }
    review.items += m_earlierPasses;
    if (m_estate)
        addEstate(review);
    if (m_forecast)
        addForecast(review);
    if (!m_finished) {
        review.notices.removeIf(std::mem_fn(&events::Note::isResult));
        review.nameQuestion = m_nameQuestion;
    }
    std::ranges::stable_sort(
        review.notices, {}, [](const events::Note &note) { return std::pair(!note.isFinal, note.isResult); });
    std::ranges::stable_sort(review.items, {}, [](const ItemChanges &item) {
        return std::tuple(item.applied, !item.blocked, !item.destroysData, item.resources.value(0).action,
                          item.item.kind.isEmpty(), item.item);
    });
    std::ranges::stable_sort(review.resources, {}, &DeployedResource::item);
    review.status = statusOf(review);
    addCosts(review);

    for (const ItemChanges &item : std::as_const(review.items)) {
        // While the run waits for an answer, the totals describe what Apply would do.
        if (review.status == Review::Status::AwaitingApproval && !review.approvable.contains(item.root))
            continue;
        for (const ResourceChange &resource : item.resources)
            ++review.totals[resource.action];
    }
    if (review.status != Review::Status::Stopped && (!m_finished || m_finished->exit != 0))
        addFailures(review);
    addErrors(review);
    if (m_remaining && !m_remaining->unchecked.isEmpty())
        review.notices.append(events::makeNote(events::Notice::SettingsUnknown,
                                               pending::ChangeText::unknown(m_remaining->unchecked)));
    for (const events::Gate &gate : m_activity ? review.gates : QList<events::Gate>()) {
        for (const events::SideEffect &effect : gate.sideEffects) {
            if (gate.root == m_activity->step.root && effect.item.name == m_activity->step.item)
                review.activity.insert(effect.item, m_activity->line);
        }
    }
    if (review.kind == events::RunKind::Project || review.kind == events::RunKind::Bootstrap)
        ChangeRows::addTo(review, m_forecast.value_or(m_expected));
    return review;
}

} // namespace csis::runreview
