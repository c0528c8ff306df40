// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accountreview.h"
#include "workers/pipeline/projectroot.h"

#include <list>

namespace csis::runs {

/// Puts the work of the root modules in order: identities, then the account, then storages, then instances,
/// and last the deletion of storages that were mounted. Whatever can be planned is planned and gated before
/// the first question.
class RootScheduler
{
public:
    RootScheduler(RunContext &context, AccountReview &accounts, const QList<PlannedRoot> &roots);

    void run();

    /// Whether a root module of a lifecycle ended with this status. An empty name matches every lifecycle.
    bool has(RootRun::Status status, const QString &lifecycle = {}) const;
    /// Whether the run got as far as a lifecycle.
    bool reached(const QString &lifecycle) const;

private:
    using Batch = QList<const PlannedRoot *>;
    using Runs = QList<ProjectRoot *>;
    using Outcomes = QHash<const RootRun *, process::Outcome>;

    Batch rootsOf(QLatin1StringView lifecycle) const;
    void planAll();
    void applyAll();
    /// Those that have changes, but may not be applied.
    QList<lifecycle::Root> heldBack() const;
    Runs applyStorages(const Runs &storages);
    void applyInstances(const Runs &instances);
    Batch takeIndependent(Batch &waiting, const Runs &storages) const;
    Runs planBeside(const Runs &storages, Batch &waiting);
    bool needsStorages(const lifecycle::Root &root, const Runs &storages) const;
    QStringList lackingStorages(const lifecycle::Root &root) const;
    bool mustWait(const PlannedRoot &planned);
    Runs prepare(const Batch &batch);
    Runs plan(const Batch &batch);
    void review(const Runs &runs, const Outcomes &plans);
    Outcomes runTogether(const Runs &runs, lifecycle::StepKind kind);
    void finish(const Runs &runs, bool mayApply);
    bool mustStop() const;

    RunContext &m_context;
    AccountReview &m_accounts;
    const QList<PlannedRoot> &m_roots;
    std::list<ProjectRoot> m_runs;
};

} // namespace csis::runs
