// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accountruns.h"
#include "workers/pipeline/projectroot.h"

#include <list>

namespace csis::runs {

/// The last two phases, plan and apply. They alternate, because a root module can be planned only once the
/// state bucket exists and the outputs that it reads are final. Whatever can be planned is planned and gated
/// before the first question.
class RootScheduler
{
public:
    RootScheduler(Checkout &checkout, const Decided &decided, Applied &applied, Approvals &approvals);

    void run();

    /// Whether the change of an account kept the other root modules from being applied.
    bool isHeldUp() const { return m_accounts.holdsUpRun(); }
    /// Whether a root module of a lifecycle ended with this status. An empty name matches every lifecycle.
    bool has(RootRun::Status status, const QString &lifecycle = {}) const;
    /// Whether the run got as far as a lifecycle.
    bool reached(const QString &lifecycle) const;

private:
    using Batch = QList<const PlannedRoot *>;
    using Runs = QList<ProjectRoot *>;
    using Outcomes = QHash<const RootRun *, process::Outcome>;

    /// Each round is planned from what the earlier ones have applied.
    enum class Round { Accounts, Identities, Storages, Instances };
    /// The gated plans that are not applied yet, and the root modules that wait for them.
    struct Planned
    {
        Runs identities;
        Runs storages;
        Runs instances;
        Batch waiting;
    };

    Planned plan(Round round, Planned planned);
    /// Returns what is left for a later round.
    Planned apply(Round round, const Planned &planned);

    Batch rootsOf(QLatin1StringView lifecycle) const;
    Batch takeIndependentOfStateless(Batch &waiting) const;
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
    Runs planBatch(const Batch &batch);
    void review(const Runs &runs, const Outcomes &plans);
    Outcomes runTogether(const Runs &runs, lifecycle::StepKind kind);
    void finish(const Runs &runs, bool mayApply);
    void finishTogether(const Runs &runs, bool mayApply);
    bool mustStop() const;

    Checkout &m_checkout;
    RunSession &m_session = m_checkout.session;
    const Decided &m_decided;
    const QList<PlannedRoot> &m_roots = m_decided.roots;
    Applied &m_applied;
    Approvals &m_approvals;
    TestedProvider m_provider{m_checkout};
    AccountRuns m_accounts{m_checkout, m_decided, m_applied, m_approvals, m_provider};
    std::list<ProjectRoot> m_runs;
};

} // namespace csis::runs
