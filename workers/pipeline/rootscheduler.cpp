// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/rootscheduler.h"

#include "core/lifecycle/intent.h"
#include "core/terraform/backendstateless.h"
#include "workers/runs/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {

RootScheduler::RootScheduler(RunContext &context, const QList<PlannedRoot> &roots)
    : m_context(context), m_roots(roots)
{
}

bool RootScheduler::has(RootRun::Status status, const QString &lifecycle) const
{
    return std::ranges::any_of(m_runs, [&](const ProjectRoot &run) {
        return run.status() == status && (lifecycle.isEmpty() || run.root().lifecycle == lifecycle);
    });
}

bool RootScheduler::hasFailed() const
{
    return m_context.stopped() || has(RootRun::Status::Failed) || has(RootRun::Status::Refused);
}

// Identity comes first. Storage comes before the instances that mount it, but a mounted storage is destroyed
// only after they have released it.
QList<QList<const PlannedRoot *>> RootScheduler::batches() const
{
    QList<QList<const PlannedRoot *>> batches(4);
    for (const PlannedRoot &planned : m_roots) {
        // Planning a stateless root module also finds its outputs, which would otherwise be discovered twice.
        const bool readsStateless = std::ranges::any_of(m_roots, [&planned](const PlannedRoot &other) {
            return planned.root->dependsOn.contains(other.root->name) &&
                   !terraform::estateAt(other.root->location).isEmpty();
        });
        if (planned.root->lifecycle == "identity"_L1)
            batches[0].append(&planned);
        else if (m_context.request.stopsAtGate())
            batches[readsStateless ? 2 : 1].append(&planned);
        else if (planned.root->lifecycle != "storage"_L1)
            batches[2].append(&planned);
        else
            batches[operations::mountedStoragesToDestroy(*planned.root, m_context.tree.meta).isEmpty() ? 1
                                                                                                       : 3]
                .append(&planned);
    }
    return batches;
}

void RootScheduler::run()
{
    for (const QList<const PlannedRoot *> &batch : batches()) {
        if (m_context.request.stopsAtGate() ? !m_context.stopped() : !hasFailed())
            runBatch(batch);
    }
}

bool RootScheduler::mustWait(const PlannedRoot &planned)
{
    const lifecycle::Root &root = *planned.root;
    QStringList producers;
    if (m_context.request.stopsAtGate())
        producers = lifecycle::unappliedProducers(*m_context.emitted, m_context.tree.meta, root);
    for (const ProjectRoot &run : m_runs) {
        // Its state has other GIDs than Okta until it is applied.
        const bool hasNewGids = run.root().lifecycle == "identity"_L1 &&
                                root.dependsOn.contains(run.root().name) && run.hasChanges() &&
                                (m_context.request.stopsAtGate() || !run.root().mayApply);
        if (run.status() == RootRun::Status::Declined || hasNewGids)
            producers.append(run.root().name);
    }
    producers.removeDuplicates();
    if (producers.isEmpty())
        return false;
    m_context.summary.waiting.append(root.name);
    events::Waiting waiting{root.name, producers};
    for (const auto &[address, reason] : root.sanctions.asKeyValueRange())
        waiting.destroys.append({address, m_context.conceal(reason)});
    m_context.events.send(waiting);
    m_context.console.say(
        tr("%1 can be planned only after applying %2").arg(root.name, producers.join(u", "_s)));
    QStringList reasons = root.sanctions.values();
    reasons.removeDuplicates();
    for (const QString &reason : std::as_const(reasons))
        m_context.console.say(
            tr("%1 will then destroy resources: %2").arg(root.name, m_context.conceal(reason)));
    m_context.runner->skip(planned.deferred.parent, tr("waits for %1").arg(producers.join(u", "_s)));
    return true;
}

void RootScheduler::runBatch(const QList<const PlannedRoot *> &batch)
{
    const bool applies = !m_context.request.stopsAtGate();
    QList<RootRun *> runs;
    // One init at a time: they share the provider cache.
    for (const PlannedRoot *planned : batch) {
        if ((applies && hasFailed()) || mustWait(*planned))
            continue;
        m_reached.insert(planned->root->lifecycle);
        const QString sibling = !m_runs.empty() && m_runs.back().root().tool == planned->root->tool
                                    ? m_runs.back().folder()
                                    : QString();
        runs.append(&m_runs.emplace_back(m_context, *planned, sibling));
        runs.last()->prepare();
    }
    for (const lifecycle::StepKind kind :
         {lifecycle::StepKind::Plan, lifecycle::StepKind::Gate, lifecycle::StepKind::ListEffects})
        runTogether(runs, kind);
    for (RootRun *run : std::as_const(runs)) {
        if (applies && hasFailed())
            run->skipApply();
        else if (applies)
            run->runRest();
        run->close();
    }
}

void RootScheduler::runTogether(const QList<RootRun *> &runs, lifecycle::StepKind kind)
{
    QList<RootRun *> active;
    QList<PlannedStep> steps;
    for (RootRun *run : runs) {
        if (const std::optional<PlannedStep> step = run->beginStep(kind)) {
            active.append(run);
            steps.append(*step);
        }
    }
    const QList<process::Outcome> outcomes = m_context.runner->runAll(steps);
    for (qsizetype i = 0; i < active.size(); ++i)
        active[i]->finishStep(outcomes[i]);
}

} // namespace csis::runs
