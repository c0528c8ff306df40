// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/sideeffect.h"
#include "core/meta/resources.h"
#include "workers/cloud/requests.h"
#include "workers/runs/tree.h"

#include <QJsonObject>

namespace csis::runs {

/// The snapshots that one gated plan needs. Each has a step of its own, but the first step starts them all,
/// so that the others only wait. A file beside the plan passes their IDs on.
class PlanSnapshots
{
public:
    static constexpr QLatin1StringView file{"tfplan.snapshots.json"};

    PlanSnapshots(LoadedTree &tree, const model::AwsRuntime &runtime, cloud::AwsClient client,
                  cloud::Progress progress);

    /// Completes the snapshot of `own`, and starts those among `listed` that no step has started.
    Result<void> take(const events::SideEffect &own, const QList<events::SideEffect> &listed);
    /// Waits for a snapshot that only its tags record.
    Result<void> takeUnrecorded(const model::ItemRef &item, const QString &volume) const;
    Result<void> record(const QString &storage, const meta::SnapshotRecord &snapshot);

private:
    Result<QJsonObject> start(const events::SideEffect &effect);
    Result<QString> begin(const model::ItemRef &item, const QString &volume, const QString &name) const;

    LoadedTree &m_tree;
    const model::AwsRuntime &m_runtime;
    cloud::AwsClient m_client;
    cloud::Progress m_progress;
};

} // namespace csis::runs
