// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/review.h"

namespace csis::desk {

/// One thing that a planned update changes about an item.
struct ChangeAspect
{
    enum class Kind {
        MachineType,
        RootSize,
        Size,
        Attach,
        Detach,
        Network,
        Accounts,
        Members,
        Name,
        Schedule,
        Backups,
        Tags,
        Other
    };

    Kind kind = Kind::Other;
    ReviewAction action = ReviewAction::Update; ///< of the resource
    QString before = {};
    QString after = {};
    QString path = {}; ///< of the attribute, or else the type of the resource
};

/// Accounts for every change of the item's resources: whatever is not recognized is `Other`. A move that
/// changes nothing in AWS has no aspect.
QList<ChangeAspect> aspectsOf(const ItemChanges &item);

} // namespace csis::desk
