// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/intent.h"

namespace csis::lifecycle {

/// Blocks a configuration that contradicts what another checkout applied and this one has not seen: which
/// entries exist, their names, their states and their removal policies. The gate checks everything else,
/// because it takes a plan to tell.
std::optional<Block> unseenBlock(const config::Configuration &configuration, const meta::MetaState &meta,
                                 const RunOptions &options, const QList<RemovalDecision> &removals);

/// What other checkouts have applied, and this one's history lacks.
class UnseenChanges
{
public:
    explicit UnseenChanges(const meta::MetaState &meta);

    /// A sentence on the change of an item, or of a storage that it mounts. Empty if there is none.
    QString of(const model::ItemRef &item) const;
    const QMap<QString, QString> &byAddress() const { return m_changes; }

private:
    const meta::MetaState &m_meta;
    QMap<QString, QString> m_changes;
};

} // namespace csis::lifecycle
