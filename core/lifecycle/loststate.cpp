// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/loststate.h"

#include "core/lifecycle/removals.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/applied.h"

#include <algorithm>

namespace csis::lifecycle {

bool needsStoredState(const meta::MetaState &meta)
{
    const meta::AppliedRoots roots = meta::appliedRoots(meta);
    return std::ranges::any_of(deployedItems(meta), [&](const model::ItemRef &item) {
        return !roots.value(recordedRoot(meta, item)).hasLostState;
    });
}

QByteArray withLostStates(const meta::MetaState &meta, const QStringList &roots)
{
    meta::AppliedRoots applied = meta::appliedRoots(meta);
    for (const QString &name : roots) {
        meta::AppliedRoot &root = applied[name];
        root.hasLostState = true;
        root.lineage.clear();
        root.unseen.clear();
        root.serial = root.revision = root.addresses = 0;
    }
    return meta::encodeApplied(applied, meta.files.value(meta::file::applied));
}

} // namespace csis::lifecycle
