// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/projectroot.h"

#include <list>

namespace csis::runs {

/// Runs root modules in batches. All of a batch are planned and gated, in parallel, before the first of them
/// is applied.
class RootScheduler
{
public:
    RootScheduler(RunContext &context, const QList<PlannedRoot> &roots);

    void run();

    /// Whether a root module of a lifecycle ended with this status. An empty name matches every lifecycle.
    bool has(RootRun::Status status, const QString &lifecycle = {}) const;
    /// Whether the run got as far as a lifecycle.
    bool reached(const QString &lifecycle) const { return m_reached.contains(lifecycle); }

private:
    QList<QList<const PlannedRoot *>> batches() const;
    bool mustWait(const PlannedRoot &planned);
    void runBatch(const QList<const PlannedRoot *> &batch);
    void runTogether(const QList<RootRun *> &runs, lifecycle::StepKind kind);
    bool hasFailed() const;

    RunContext &m_context;
    const QList<PlannedRoot> &m_roots;
    std::list<ProjectRoot> m_runs;
    QSet<QString> m_reached;
};

} // namespace csis::runs
