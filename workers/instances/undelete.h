// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"

namespace csis::runs {

/// `undelete`: withdraws an item's removal request and declares it again. A volume that no longer exists is
/// restored by the next apply, from `snapshot`, or else from its final or its newest snapshot.
CommandAnswer undeleteItem(const TreeOptions &options, const model::ItemRef &item, const QString &snapshot);

/// storage-state.yaml with these deleted storages as archived, so that an apply restores their recorded
/// snapshots.
QByteArray withArchives(const meta::MetaState &meta, const QStringList &storages, const QString &run);

} // namespace csis::runs
