// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/projectedit.h"

namespace csis::config {

/// Makes edits in the text as it is written, so that every alias of an edited value follows. By itself, a
/// ProjectEdit changes only the places that it is given. The paths are those of yaml::WrittenTree.
Result<QList<FileEdit>> editAsWritten(const Loaded &loaded, const TextOf &text,
                                      const std::function<void(ProjectEdit &)> &make);

/// An edit of one key of an entry, wherever that key is written.
using KeyEdit = std::function<void(ProjectEdit &edit, const Place &key)>;

/// An edit for all entries that share a key through an anchor.
struct SharedEdit
{
    QList<FileEdit> edits;
    QStringList others; ///< the names of the further entries or settings that it changes
};

/// Nothing if the file has no aliases, or if the key cannot be changed for all.
std::optional<SharedEdit> editForAll(const yaml::Source &source, const yaml::Path &key, bool removesKey,
                                     const KeyEdit &make);

/// The entries that take keys from this one, directly or not, in the order of the file.
QList<model::ItemRef> entriesBasedOn(const Loaded &loaded, const model::ItemRef &item);

/// Every path that leads to the key or the scalar which is written at a position. With aliases, there can be
/// several.
QList<yaml::Path> pathsTo(const yaml::Node &root, const Position &written);

} // namespace csis::config
