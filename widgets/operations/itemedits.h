// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/itemdeletion.h"
#include "core/config/itemedits.h"
#include "core/yaml/edits.h"

#include <functional>

namespace csis::shell {

using config::Mention;
using config::mentionsOf;
using config::filesFor;
using config::renameItem;
using config::Fallback;
using config::Referrers;
using config::TextOf;

/// Sets a key of an item.
Result<QList<FileEdit>> setItemKey(const config::Loaded &loaded, const model::ItemRef &item, const QString &key, const QString &value,
                                   const TextOf &text);
/// Appends `lines` to the list `key` of an item's entry in `source`. The list may be absent.
Result<QList<TextEdit>> appendToEntry(const yaml::Source &source, const model::ItemRef &item, const QString &key, const QString &lines);

/// Adds a group to a storage's `groups`.
Result<QList<FileEdit>> allowGroup(const config::Loaded &loaded, const QString &storage, const QString &group, const TextOf &text);
/// Adds a storage to an instance's mounts.
Result<QList<FileEdit>> attachStorage(const config::Loaded &loaded, const QString &storage, const QString &instance, const QString &mountPoint,
                                      const TextOf &text);

/// Takes a storage away from the instances that mount it.
Result<QList<FileEdit>> detachStorage(const config::Loaded &loaded, const QString &storage, const QStringList &instances, const TextOf &text);
/// Appends a copy of an item under another name to its list, without the keys that identify the original.
Result<QList<FileEdit>> duplicateItem(const config::Loaded &loaded, const model::ItemRef &item, const QString &name, const TextOf &text);
/// Takes an item out of its file and appends it to the same list in another one.
Result<QList<FileEdit>> moveItem(const config::Loaded &loaded, const model::ItemRef &item, const QString &file, const TextOf &text);

/// A new item: keys that are empty are left out, save those that must be there.
struct NewItem {
    QString kind;
    QString file;
    QString type; ///< of a builder
    /// Key and value; of a list its entries, joined by ", ". "runtimes.name": a key of the first mapping in a list; those of
    /// one list stand together.
    QList<std::pair<QString, QString>> values;
};
/// Appends a new item to the list of its kind. Errors: "edit.name-taken" and those of yaml edits.
Result<QList<FileEdit>> addItem(const config::Loaded &loaded, const NewItem &item, const TextOf &text);

/// "storage", "storage builder": what an entry of a list is.
QString kindWord(const QString &kind);
/// "instance analysis · storages.name"
QString mentionText(const Mention &mention);

} // namespace csis::shell
