// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/sharedrecords.h"

namespace csis::lifecycle {

/// How a checkout's meta-state relates to the backend of a root module.
enum class Position {
    Current,
    Behind,
    RolledBack, ///< the backend's records are older than meta-state, although its state is not
    Unrelated,  ///< the state is missing, older or of another lineage, which the gate reports
};

Position positionOf(const meta::MetaState &meta, const Root &root, const BackendView &backend);
/// Whether a partial revert or a merge has left files in meta-state that are older than its applied.yaml.
bool isInconsistent(const meta::MetaState &meta, const Root &root, const BackendView &backend);

/// Meta-state, brought up to date with one backend.
struct CatchUp
{
    RecordFiles files;   ///< those that change; applied.yaml must be written last
    QStringList changes; ///< what happened since the checkout's last update, one sentence each
    QMap<model::ItemRef, QString> items; ///< those of the changes that an apply has recorded
    QStringList notes;
    bool hasUnseen = false; ///< the configuration may lack some of those changes
    bool needsPull = false; ///< some of them were recorded by a checkout that is not in the history
};

/// Replaces the root module's entries with the backend's, and keeps the requests that still apply. What has
/// changed is recorded as unseen, unless `isInHistory`: the configuration descends from the one that wrote
/// the backend's records. Errors: "records.shared".
Result<CatchUp> catchUp(const config::Configuration &configuration, const meta::MetaState &meta,
                        const Root &root, const BackendView &backend, bool isInHistory,
                        const Occasion &occasion);

} // namespace csis::lifecycle
