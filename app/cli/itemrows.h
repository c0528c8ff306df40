// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/review.h"

#include <QJsonObject>

namespace csis::cli {

/// The planned changes of something that has a name for the user: an item, or a role or bucket of
/// `bootstrap`.
struct ItemRow
{
    QString title;
    QString root;
    desk::ReviewAction action = desk::ReviewAction::Update;
    QList<desk::ResourceChange> resources = {};
};

/// Those that are not applied yet.
QList<ItemRow> itemRowsOf(const desk::Review &review);

/// True for shared resources that are only created or destroyed along with the items of their root module.
bool isIncidental(const desk::ItemChanges &shared, const desk::Review &review);

/// What --json adds to the summary of `plan` and `apply`.
QJsonObject reviewJson(const desk::Review &review);

} // namespace csis::cli
