// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// Who started the run and how, without anything that a public repository must not have.
pending::RunOrigin originOf(const RunContext &run);
/// What the run did to the accounts, which have no ApplyAudit.
QList<pending::HistoryEntry> accountApplies(const RunContext &run);

/// Collects what a run does to one root module, for the history.
class ApplyAudit
{
public:
    ApplyAudit(RunContext &context, QString root) : m_context(context), m_root(std::move(root)) {}

    /// Call after each step that carries out a part of a gated plan, whether it succeeded or not.
    void noteStep(const events::Gate &gate);
    /// Call when meta-state has the result, and before the backend gets it.
    void share(RootRun::Status status);
    /// Adds the entry to the run, unless the root module was left alone.
    void close(RootRun::Status status);

private:
    pending::HistoryEntry describe(RootRun::Status status) const;
    QList<pending::AppliedChange> changes(bool hasFailed) const;
    QStringList allowRules() const;

    RunContext &m_context;
    QString m_root;
    QList<events::Gate> m_gates; ///< one for each plan
    std::optional<pending::HistoryEntry> m_shared;
};

} // namespace csis::runs
