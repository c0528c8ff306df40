// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/item.h"

#include <QMap>
#include <QString>

namespace csis::aws {

/// What an unfinished apply created for one item, or for a root module as a whole, and no state has. The plan
/// imports what the configuration declares. A side effect deletes the rest, so the review shows both.
struct Leftover
{
    QString id;                        ///< of the instance or the volume itself, if that is what was left
    bool isDiscarded = false;          ///< the same plan replaces it
    QMap<QString, QString> parts = {}; ///< import IDs, by address in the item's module
    QString securityGroup = {};        ///< the one of its root module
    /// The IDs of what is to be deleted, with their items. Only the entry of a root module has these.
    QList<std::pair<model::ItemRef, QString>> strays = {};
};

/// In an order in which they can be deleted.
enum class LeftoverKind {
    Schedule,
    Parameter,
    Instance,
    BackupPolicy,
    Volume,
    AccessPoint,
    MountTarget,
    SecurityGroup,
    Address,
    Unknown
};

/// `id` is the one that a state would have.
LeftoverKind leftoverKindOf(const QString &id);

} // namespace csis::aws
