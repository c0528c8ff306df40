// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/itemrows.h"

#include "core/desk/reviewtext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::desk {

bool isAccountPart(const ResourceChange &resource)
{
    return (resource.type.startsWith("aws_iam_"_L1) && resource.type != "aws_iam_role"_L1) ||
           resource.type.startsWith("aws_s3_bucket_"_L1);
}

bool isIncidental(const ItemChanges &shared, const Review &review)
{
    using enum ReviewAction;
    const auto follows = [&](const ResourceChange &resource) {
        return (resource.action == Create || resource.action == Destroy) &&
               std::ranges::any_of(review.items, [&](const ItemChanges &one) {
                   return one.root == shared.root && !one.item.kind.isEmpty() &&
                          one.action == resource.action;
               });
    };
    return shared.item.kind.isEmpty() && !shared.blocked && !shared.isExposed && shared.effects.isEmpty() &&
           std::ranges::all_of(shared.resources, follows);
}

QList<ItemRow> itemRowsOf(const Review &review)
{
    QList<ItemRow> rows;
    for (const ItemChanges &item : review.items) {
        if (item.applied || item.resources.isEmpty() || isIncidental(item, review))
            continue;
        if (review.kind != events::RunKind::Bootstrap) {
            rows.append({ReviewText::title(item, review), item.root, item.action, item.resources});
            continue;
        }
        // A policy or a setting that comes or goes by itself updates its role or bucket.
        const QString title = ReviewText::title(item, review);
        const auto known = std::ranges::find(rows, title, &ItemRow::title);
        ItemRow &row = known == rows.end() ? rows.emplace_back(title, item.root) : *known;
        row.resources += item.resources;
        if (!isAccountPart(item.resources.first()))
            row.action = item.action;
    }
    return rows;
}

} // namespace csis::desk
