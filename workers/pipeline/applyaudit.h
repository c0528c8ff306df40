// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/pending/runhistory.h"
#include "workers/pipeline/decisions.h"

namespace csis::runs {

/// Who started the run and how, without anything that a public repository must not have.
pending::RunOrigin originOf(const Checkout &checkout, const Observation &seen,
                            const lifecycle::RunOptions &options);
/// What the run did to the accounts, which have no ApplyAudit.
QList<pending::HistoryEntry> accountApplies(const RunSession &session, const RunForecast &forecast,
                                            const pending::ApplyProgress &progress);

/// Collects what a run does to one root module, for the history.
class ApplyAudit
{
public:
    ApplyAudit(Checkout &checkout, const Decided &decided, QString root)
        : m_checkout(checkout), m_decided(decided), m_root(std::move(root))
    {
    }

    /// Call after each step that carries out a part of a gated plan, whether it succeeded or not.
    void noteStep(const events::Gate &gate);
    /// Call when meta-state has the result, and before the backend gets it.
    void share(RootRun::Status status);
    /// Nothing if the root module was left alone.
    std::optional<pending::HistoryEntry> entry(RootRun::Status status) const;

private:
    pending::HistoryEntry describe(RootRun::Status status) const;
    QList<pending::AppliedChange> changes(bool hasFailed) const;
    QStringList allowRules() const;

    Checkout &m_checkout;
    const Decided &m_decided;
    QString m_root;
    QList<events::Gate> m_gates; ///< one for each plan
    std::optional<pending::HistoryEntry> m_shared;
};

} // namespace csis::runs
