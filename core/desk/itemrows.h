// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/review.h"

namespace csis::desk {

/// The planned changes of something that has a name for the user: an item, or a role or bucket of
/// `bootstrap`.
struct ItemRow
{
    QString title;
    QString root;
    ReviewAction action = ReviewAction::Update;
    QList<ResourceChange> resources = {};
};

/// Those that are not applied yet.
QList<ItemRow> itemRowsOf(const Review &review);

/// True for shared resources that are only created or destroyed along with the items of their root module.
bool isIncidental(const ItemChanges &shared, const Review &review);

/// Whether it is a policy or a setting of a role or a bucket that `bootstrap` manages.
bool isAccountPart(const ResourceChange &resource);

} // namespace csis::desk
