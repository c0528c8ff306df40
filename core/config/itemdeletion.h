// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/filedraft.h"
#include "core/config/mentions.h"

#include <functional>

namespace csis::config {

/// The current contents of a file, saved or not.
using TextOf = std::function<QByteArray(const QString &file)>;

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

/// The file that has a top-level setting, or else the one with `id`.
QString settingsFileOf(const Loaded &loaded, const QString &key);
/// Deletes the entries of `removed` that name a resource.
Result<void> withdrawRequests(FileDraft &file, const QString &id);

/// The path of an item's entry in a document; empty if it has none.
yaml::Path entryPath(const yaml::Node &root, const model::ItemRef &ref);
/// Deletes an entry of a list. A nested list that would be empty is deleted with its key.
Result<QList<TextEdit>> removeEntry(const yaml::Source &source, const yaml::Node &root,
                                    const yaml::Path &path);
/// The error for an item that has no entry to edit.
std::unexpected<Error> missingItem(const Loaded &loaded, const model::ItemRef &ref);

/// Whether removing the list's last entry must leave `[]`. Without an instance's `users`, its whole group
/// gets accounts.
bool mustStayWhenEmpty(const yaml::Path &list);

} // namespace csis::config
