// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Resources without tags that belong to a tagged parent: rules, routes, policies and attachments.
#pragma once

#include "core/stateless/lister.h"

#include <QSet>

namespace csis::stateless {

struct ChildResource
{
    QString id;
    QJsonObject attributes;
};

/// Runs one listing of a child type. `parent` holds the parent's attributes, if they are known.
Result<QList<ChildResource>> listChildren(Lister &lister, const TypeRow &row, const Listing &listing,
                                          const QJsonObject &arguments, const QJsonObject &parent = {});

/// True if something else manages the items of a listing: one of the arguments that the parent's block sets, or a
/// resource of one of the declared types.
bool isManagedElsewhere(const Listing &listing, const QSet<QString> &written, const QSet<QString> &declaredTypes);

/// Keys of the live items that a resource with these attributes manages. A security group rule has one per
/// source.
QStringList childKeys(const TypeRow &row, const QJsonObject &attributes);

} // namespace csis::stateless
