// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/mentions.h"
#include "core/config/projectedit.h"

#include <functional>

namespace csis::config {

/// What happens to the references to a deleted item.
enum class Referrers {
    Keep,
    Remove,          ///< except keys whose absence selects a default
    RemoveToDefault, ///< those too
};

/// A reference whose absence selects a default.
struct Fallback
{
    Mention mention;
    QString value; ///< that default; empty if there would be none
};
QList<Fallback> fallbacksOf(const Loaded &loaded, const model::ItemRef &ref, const QList<Mention> &mentions);

/// Deletes an item's entry and the references in `mentions`, and adds `requests` to `removed`. With requests,
/// the entry may be gone already. Errors: "edit.required" if another item needs its reference.
Result<QList<FileEdit>> deleteItem(const Loaded &loaded, const model::ItemRef &ref, const TextOf &text,
                                   const QList<Mention> &mentions, Referrers referrers,
                                   const QList<model::RemovalRequest> &requests);

/// Deletes several entries and the references to them as Referrers::Remove does, in one edit.
Result<QList<FileEdit>> deleteItems(const Loaded &loaded, const QList<model::ItemRef> &refs,
                                    const TextOf &text);

/// Adds an entry to `removed`, in place of any earlier one for the same resource.
void addRequest(ProjectEdit &edit, const model::RemovalRequest &request);
/// Deletes the entries of `removed` that name a resource.
void withdrawRequests(ProjectEdit &edit, const QString &id);

} // namespace csis::config
