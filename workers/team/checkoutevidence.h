// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/removalproof.h"
#include "workers/team/githistory.h"

namespace csis::runs {

/// What one checkout can show about its entries: its git history, and the sightings that its runs keep in
/// .csis/, which no pull, switch or sync can change. Every call may block.
class CheckoutEvidence
{
public:
    /// Notes where the entries of `tree` are now, because the user may switch branches during the run.
    CheckoutEvidence(const LoadedTree &tree, GitHistory history);

    QMap<model::ItemRef, QString> prove(const LoadedTree &tree, const QList<model::ItemRef> &items,
                                        const QMap<QString, lifecycle::SharedRecords> &backends);
    QMap<model::ItemRef, QString> prove(const LoadedTree &tree, const QList<meta::Revocation> &undone);
    /// Saves a sighting of each recorded revocation that the configuration agrees with.
    Result<void> saveRevocations(const LoadedTree &tree) const;
    /// Saves a sighting of each of those entries that has a resource.
    Result<void> save(const meta::MetaState &meta) const;
    const GitHistory &history() const { return m_history; }

private:
    lifecycle::Sightings read() const;
    Result<void> add(const lifecycle::Sightings &more) const;

    GitHistory m_history;
    QString m_file;
    lifecycle::Sightings m_entries;
    lifecycle::Sighting m_whole;
};

} // namespace csis::runs
