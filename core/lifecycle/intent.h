// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/block.h"
#include "core/lifecycle/moves.h"
#include "core/lifecycle/removals.h"

namespace csis::lifecycle {

using gate::Block;

struct IntentReview
{
    QList<Block> blocks;
    QList<Move> likelyMoves; ///< what `--move` records
    QList<RemovalDecision> removals;

    QSet<model::ItemRef> blockedItems() const;
};

/// Compares the configuration with meta-state and finds the destroys that the user may not have meant.
/// Declared moves must already be part of `meta`.
IntentReview reviewIntent(const config::Configuration &configuration, const meta::MetaState &meta,
                          const RunOptions &options);

/// The launched instances that have a volume or a file system mounted, according to meta-state.
QStringList instancesMounting(const meta::MetaState &meta, const QString &storage);

/// Fails with the error "restore" if a storage's volume cannot be replaced by a restored one.
Result<void> canRestore(const config::Configuration &configuration, const meta::MetaState &meta,
                        const model::Storage &storage);

/// The declared storage that keeps a bucket in use, or null.
const model::Storage *storageUsingBucket(const config::Configuration &configuration, const QString &bucket);

} // namespace csis::lifecycle
