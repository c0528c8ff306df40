// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/storageviews.h"

#include <functional>

namespace csis::aws {

/// One storage root with the views that made it.
struct StorageRoot {
    StorageRootView view;
    QList<StorageView> storages; ///< declared ones in order, then those that left the declaration
    terraform::RootResult result;
};

/// Makes the file of one storage; a caller may answer from memory.
using StorageFileMaker = std::function<terraform::EmittedFile(const StorageRootView &, const StorageView &)>;

/// One builder and the storages it owns, as a declaration walk found them.
struct StorageOwner {
    const model::AwsStorageBuilder *builder = nullptr;
    QList<const model::Storage *> storages;
};

/// An owner for each builder of its type, in declaration order, with the items whose `type` names that builder.
template<class Owner, class Item>
QList<Owner> ownersOf(const QList<config::BuilderPtr> &builders, const QList<Item> &items, QList<const Item *> Owner::*owned)
{
    QList<Owner> owners;
    QHash<QString, qsizetype> places;
    for (const config::BuilderPtr &builder : builders) {
        if (const auto *own = dynamic_cast<decltype(Owner::builder)>(builder.get())) {
            places.insert(own->name, owners.size());
            owners.append(Owner{own, {}});
        }
    }
    for (const Item &item : items) {
        if (const auto place = places.constFind(item.type); place != places.constEnd())
            (owners[*place].*owned).append(&item);
    }
    return owners;
}

/// The AWS storage builders in declaration order with their storages.
QList<StorageOwner> storageOwners(const config::Configuration &configuration);
/// Storage name to the instances that mount it, in declaration order.
QHash<QString, QStringList> attachments(const config::Configuration &configuration);

/// The root of one storage builder; empty when it has no work. No destroy is allowed for the `blocked` items.
std::optional<StorageRoot> storageRoot(const Scope &scope, const StorageOwner &owner,
                                       const QHash<QString, QStringList> &attachments,
                                       const StorageFileMaker &makeFile, const QSet<model::ItemRef> &blocked = {});

} // namespace csis::aws
