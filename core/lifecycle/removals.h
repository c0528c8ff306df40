// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/emit.h"

namespace csis::lifecycle {

/// Whether meta-state has a resource or an archive under this name that the project manages.
bool isDeployed(const meta::MetaState &meta, const model::ItemRef &item);
/// All of those, instances first.
QList<model::ItemRef> deployedItems(const meta::MetaState &meta);
/// The recorded items whose entry is missing or has `state: destroyed`.
QList<model::ItemRef> pendingRemovals(const config::Configuration &configuration,
                                      const meta::MetaState &meta);

/// What becomes of one of those.
struct RemovalDecision
{
    enum class Outcome { Undecided, Destroy, Keep };

    model::ItemRef item;
    QString id;
    Outcome outcome = Outcome::Undecided;
    QString reason = {};  ///< the evidence, or why there is none, as a sentence
    bool isNamed = false; ///< the user named it, so it is no rename and no lost file
};

/// The only way for a run to delete a storage or an instance that it does not replace. It takes a request
/// that names the resource's ID, or one of `options.proofs`. What meta-state lists is never enough.
RemovalDecision decideRemoval(const config::Configuration &configuration, const meta::MetaState &meta,
                              const RunOptions &options, const model::ItemRef &item);

/// The request for an item's current resource, with the policies of its entry that are not applied yet.
/// Errors: "remove.protected".
Result<model::RemovalRequest> requestRemoval(const config::Configuration &configuration,
                                             const meta::MetaState &meta, const model::ItemRef &item,
                                             bool keep = false);

/// For the review: what happens to the resource, on what evidence, and whether a copy of its data remains.
QString describeRemoval(const config::Configuration &configuration, const meta::MetaState &meta,
                        const RemovalDecision &decision);
/// Whether it deletes data of which no copy is kept.
bool isFinalLoss(const config::Configuration &configuration, const meta::MetaState &meta,
                 const RemovalDecision &decision);

/// As in "storage 'data'".
QString describeItem(const model::ItemRef &item);

} // namespace csis::lifecycle
