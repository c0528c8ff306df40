// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/rootscheduler.h"

#include "core/aws/addresses.h"
#include "core/lifecycle/intent.h"
#include "core/terraform/backendstateless.h"
#include "workers/pipeline/heldback.h"
#include "workers/pipeline/reviewfile.h"
#include "workers/runs/say.h"

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::runs {

RootScheduler::RootScheduler(Checkout &checkout, const Decided &decided, Applied &applied,
                             Approvals &approvals)
    : m_checkout(checkout), m_decided(decided), m_applied(applied), m_approvals(approvals)
{
}

bool RootScheduler::has(RootRun::Status status, const QString &lifecycle) const
{
    return std::ranges::any_of(m_runs, [&](const ProjectRoot &run) {
        return run.status() == status && (lifecycle.isEmpty() || run.root().lifecycle == lifecycle);
    });
}

bool RootScheduler::reached(const QString &lifecycle) const
{
    return std::ranges::any_of(m_runs, [&](const ProjectRoot &run) {
        return run.root().lifecycle == lifecycle && run.status() != RootRun::Status::Skipped;
    });
}

bool RootScheduler::mustStop() const
{
    return m_session.stopped() || m_accounts.holdsUpRun() || has(RootRun::Status::Refused) ||
           has(RootRun::Status::Failed, u"identity"_s) ||
           std::ranges::any_of(m_runs, [](const ProjectRoot &run) {
               return run.status() == RootRun::Status::Failed && !run.hasFailedAtItem();
           });
}

RootScheduler::Batch RootScheduler::rootsOf(QLatin1StringView lifecycle) const
{
    Batch batch;
    for (const PlannedRoot &planned : m_roots) {
        if (planned.root->lifecycle == lifecycle)
            batch.append(&planned);
    }
    return batch;
}

void RootScheduler::run()
{
    Planned left{.waiting = rootsOf("instance-image"_L1)};
    for (const Round round : {Round::Accounts, Round::Identities, Round::Storages, Round::Instances})
        left = apply(round, plan(round, left));
    if (m_checkout.request.applies() && !mustStop())
        noteHeldBack(m_session, heldBack());
    m_accounts.close(!mustStop() && !m_session.stepFailed && !m_session.declined);
}

QList<lifecycle::Root> RootScheduler::heldBack() const
{
    QList<lifecycle::Root> roots;
    for (const PlannedRoot &planned : m_roots) {
        const auto hasChanges = [&](const ProjectRoot &run) {
            return &run.root() == planned.root && run.hasChanges();
        };
        if (!planned.root->mayApply &&
            (m_applied.waiting.contains(planned.root->name) || std::ranges::any_of(m_runs, hasChanges)))
            roots.append(*planned.root);
    }
    return roots;
}

RootScheduler::Planned RootScheduler::plan(Round round, Planned planned)
{
    switch (round) {
    case Round::Accounts:
        m_accounts.plan();
        break;
    case Round::Identities:
        planned.identities = planBatch(rootsOf("identity"_L1));
        break;
    case Round::Storages:
        if (!m_checkout.request.applies()) {
            planned.storages = planBatch(rootsOf("storage"_L1) + takeIndependentOfStateless(planned.waiting));
            break;
        }
        planned.storages = prepare(rootsOf("storage"_L1));
        planned.instances = planBeside(planned.storages, planned.waiting);
        planned.instances += planBatch(takeIndependent(planned.waiting, planned.storages));
        break;
    case Round::Instances:
        planned.instances += planBatch(std::exchange(planned.waiting, {}));
    }
    return planned;
}

RootScheduler::Planned RootScheduler::apply(Round round, const Planned &planned)
{
    Planned left{.instances = planned.instances, .waiting = planned.waiting};
    if (!m_checkout.request.applies()) {
        finish(planned.identities + planned.storages + std::exchange(left.instances, {}), false);
        return left;
    }
    switch (round) {
    case Round::Accounts:
        if (m_applied.lacksStateBucket) // nothing else can be planned without it
            m_accounts.apply(false);
        break;
    case Round::Identities:
        finish(planned.identities, true);
        break;
    case Round::Storages:
        if (!mustStop())
            m_accounts.apply(std::ranges::any_of(m_runs, &ProjectRoot::needsPromisedRole));
        left.storages = applyStorages(planned.storages);
        break;
    case Round::Instances:
        applyInstances(std::exchange(left.instances, {}));
        finish(planned.storages, !m_session.stepFailed && !m_session.declined);
    }
    return left;
}

// Planning a stateless root module also finds its outputs, which would otherwise be discovered twice.
RootScheduler::Batch RootScheduler::takeIndependentOfStateless(Batch &waiting) const
{
    Batch ready;
    for (const PlannedRoot *planned : std::exchange(waiting, {})) {
        const bool readsStateless = std::ranges::any_of(m_roots, [planned](const PlannedRoot &other) {
            return planned->root->dependsOn.contains(other.root->name) &&
                   !terraform::estateAt(other.root->location).isEmpty();
        });
        (readsStateless ? waiting : ready).append(planned);
    }
    return ready;
}

RootScheduler::Batch RootScheduler::takeIndependent(Batch &waiting, const Runs &storages) const
{
    Batch ready;
    for (const PlannedRoot *planned : std::exchange(waiting, {}))
        (needsStorages(*planned->root, storages) ? waiting : ready).append(planned);
    return ready;
}

// Plans and gates the storages. If none is expected to change, instances are planned at the same time. Such a
// plan is discarded unseen if the storages prove that wrong, and its root module goes on waiting.
RootScheduler::Runs RootScheduler::planBeside(const Runs &storages, Batch &waiting)
{
    const bool expectsChange = std::ranges::contains(m_decided.forecast.changes.items, aws::storagesKind,
                                                     &events::PendingItem::kind);
    Runs early = prepare(expectsChange ? Batch() : takeIndependent(waiting, storages));
    const Outcomes plans = runTogether(storages + early, lifecycle::StepKind::Plan);
    review(storages, plans);
    for (ProjectRoot *run : std::exchange(early, {})) {
        const bool hasFailed = run->needsPlan() && !plans.contains(run);
        if (hasFailed || (!mustStop() && !needsStorages(run->root(), storages))) {
            early.append(run);
            continue;
        }
        waiting.append(&*std::ranges::find(m_roots, &run->root(), &PlannedRoot::root));
        m_session.runner->skip(waiting.last()->deferred.parent, tr("waits for the storages"));
        m_runs.remove_if([run](const ProjectRoot &one) { return &one == run; });
    }
    review(early, plans);
    return early;
}

bool RootScheduler::needsStorages(const lifecycle::Root &root, const Runs &storages) const
{
    const auto changes = [&](const model::StorageMapping &mount) {
        return std::ranges::any_of(
            storages, [&](const ProjectRoot *run) { return run->changesOutputOf(mount.storage); });
    };
    return !lifecycle::unappliedProducers(m_checkout.emitted(), m_checkout.meta(), root).isEmpty() ||
           std::ranges::any_of(m_checkout.emitted().instances, [&](const model::Instance &instance) {
               return instance.type == root.name && std::ranges::any_of(instance.storages, changes);
           });
}

// Returns those that still have to delete a mounted storage.
RootScheduler::Runs RootScheduler::applyStorages(const Runs &storages)
{
    Runs deletions;
    Runs others;
    for (ProjectRoot *run : storages) {
        const QStringList mounted = operations::mountedStoragesToDestroy(run->root(), m_checkout.meta());
        if (mounted.isEmpty()) {
            others.append(run);
            continue;
        }
        finish(std::exchange(others, {}), true);
        if (!mustStop())
            run->applyAllBut(mounted);
        if (run->hasFailedAtItem())
            finish({run}, true);
        else
            deletions.append(run);
    }
    finish(others, true);
    return deletions;
}

// A volume can move to another root module, so all are detached before any is attached.
void RootScheduler::applyInstances(const Runs &instances)
{
    bool mayApply = !m_session.declined;
    for (ProjectRoot *run : instances) {
        if (!mayApply || mustStop() || !run->hasEffect(events::EffectKind::Detach))
            continue;
        run->runPass();
        mayApply = run->status() == RootRun::Status::Ok;
    }
    finish(instances, mayApply);
}

// The instances that mount a storage which this run has failed to provide.
QStringList RootScheduler::lackingStorages(const lifecycle::Root &root) const
{
    QStringList missing;
    for (const ProjectRoot &run : m_runs) {
        if (run.hasFailedAtItem())
            missing +=
                lifecycle::unappliedMounts(m_checkout.emitted(), m_checkout.meta(), run.name(), root.name);
    }
    QStringList names;
    for (const model::Instance &instance : m_checkout.emitted().instances) {
        if (std::ranges::any_of(instance.storages, [&](const model::StorageMapping &one) {
                return missing.contains(one.storage);
            }))
            names.append(instance.name);
    }
    return operations::withReceivers(root, m_checkout.emitted(), m_checkout.meta(), names);
}

bool RootScheduler::mustWait(const PlannedRoot &planned)
{
    const lifecycle::Root &root = *planned.root;
    const QStringList unapplied =
        lifecycle::unappliedProducers(m_checkout.emitted(), m_checkout.meta(), root);
    QStringList producers;
    const QStringList lacking = lackingStorages(root);
    const bool hasOthers =
        std::ranges::any_of(m_decided.forecast.changes.items, [&](const events::PendingItem &item) {
            return item.root == root.name && !item.isDeleted() && !lacking.contains(item.name);
        });
    if (m_checkout.request.stopsAtGate() ||
        (!lacking.isEmpty() && !(hasOthers && operations::canPostpone(root, m_checkout.meta(), lacking))))
        producers = unapplied;
    for (const ProjectRoot &run : m_runs) {
        // Its state has other GIDs than Okta until it is applied.
        const bool hasNewGids = run.root().lifecycle == "identity"_L1 &&
                                root.dependsOn.contains(run.root().name) && run.hasChanges() &&
                                (m_checkout.request.stopsAtGate() || !run.root().mayApply);
        const bool isHeldBack = !run.root().mayApply && unapplied.contains(run.root().name);
        if (run.status() == RootRun::Status::Declined || hasNewGids || isHeldBack)
            producers.append(run.root().name);
    }
    if (m_applied.lacksStateBucket)
        producers += m_accounts.stateProviders();
    producers.removeDuplicates();
    if (producers.isEmpty())
        return false;
    m_applied.waiting.append(root.name);
    m_applied.plans.forecasts.insert(reviewKey(m_checkout.request, planned.deferred.parent.id),
                                     m_decided.forecast.digests.value(root.name));
    events::Waiting waiting{root.name, producers};
    for (const auto &[address, reason] : root.sanctions.asKeyValueRange())
        waiting.destroys.append({address, m_session.conceal(reason)});
    m_session.events.send(waiting);
    m_session.console.detail(
        tr("%1 can be planned only after applying %2").arg(root.name, producers.join(u", "_s)));
    QStringList reasons = root.sanctions.values();
    reasons.removeDuplicates();
    for (const QString &reason : std::as_const(reasons))
        m_session.console.say(
            tr("%1 will then destroy resources: %2").arg(root.name, m_session.conceal(reason)));
    m_session.runner->skip(planned.deferred.parent, tr("waits for %1").arg(producers.join(u", "_s)));
    return true;
}

RootScheduler::Runs RootScheduler::prepare(const Batch &batch)
{
    Runs runs;
    // One init at a time: they share the provider cache.
    for (const PlannedRoot *planned : batch) {
        if ((m_checkout.request.applies() ? mustStop() : m_session.stopped()) || mustWait(*planned))
            continue;
        const QString sibling = !m_runs.empty() && m_runs.back().root().tool == planned->root->tool
                                    ? m_runs.back().folder()
                                    : QString();
        runs.append(&m_runs.emplace_back(m_checkout, m_decided, *planned, m_applied, m_approvals, m_provider,
                                         sibling));
        runs.last()->leaveOut(lackingStorages(*planned->root));
        runs.last()->prepare();
        runs.last()->findShortcut(m_runs);
    }
    return runs;
}

RootScheduler::Runs RootScheduler::planBatch(const Batch &batch)
{
    const Runs runs = prepare(batch);
    review(runs, runTogether(runs, lifecycle::StepKind::Plan));
    return runs;
}

void RootScheduler::review(const Runs &runs, const Outcomes &plans)
{
    const auto finishSteps = [&](const Outcomes &outcomes) {
        for (ProjectRoot *run : runs) {
            if (outcomes.contains(run))
                run->finishStep(outcomes[run]);
        }
    };
    finishSteps(plans);
    std::ranges::for_each(runs, &ProjectRoot::takeShortcut);
    finishSteps(runTogether(runs, lifecycle::StepKind::Gate));
    finishSteps(runTogether(runs, lifecycle::StepKind::ListEffects));
}

// The root modules of one call do not read each other. Any other work than a plain apply keeps its turn.
void RootScheduler::finish(const Runs &runs, bool mayApply)
{
    const auto areTogether = [](const ProjectRoot *one, const ProjectRoot *next) {
        return one->canApplyBesideOthers() && next->canApplyBesideOthers();
    };
    for (const auto group : runs | std::views::chunk_by(areTogether))
        finishTogether(Runs(group.begin(), group.end()), mayApply);
}

void RootScheduler::finishTogether(const Runs &runs, bool mayApply)
{
    const bool applies = m_checkout.request.applies();
    const auto goesOn = [&] { return applies && mayApply && !mustStop(); };
    if (runs.size() > 1) {
        // No lease is held while a question is open.
        for (ProjectRoot *run : runs) {
            if (goesOn())
                run->requireApproval();
        }
        for (ProjectRoot *run : runs) {
            if (goesOn())
                run->runUntil(lifecycle::StepKind::Apply);
        }
    }
    if (goesOn()) {
        const Outcomes outcomes =
            runs.size() > 1 ? runTogether(runs, lifecycle::StepKind::Apply) : Outcomes();
        for (ProjectRoot *run : runs) {
            if (outcomes.contains(run))
                run->finishStep(outcomes[run]);
        }
        std::ranges::for_each(runs, &ProjectRoot::runRest);
    } else if (applies) {
        for (ProjectRoot *run : runs)
            run->skipApply();
    }
    for (ProjectRoot *run : runs) {
        run->close();
        run->addReviewedPlan(m_applied.plans);
    }
}

RootScheduler::Outcomes RootScheduler::runTogether(const Runs &runs, lifecycle::StepKind kind)
{
    QList<RootRun *> active;
    QList<PlannedStep> steps;
    for (ProjectRoot *run : runs) {
        if (const std::optional<PlannedStep> step = run->needsPlan() ? run->beginStep(kind) : std::nullopt) {
            active.append(run);
            steps.append(*step);
        }
    }
    Outcomes outcomes;
    for (const process::Outcome &outcome : m_session.runner->runAll(steps))
        outcomes.insert(active.takeFirst(), outcome);
    return outcomes;
}

} // namespace csis::runs
