// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/loader.h"

namespace csis::config {

/// One place that names an item.
struct Mention {
    Location where; ///< of the scalar, quotes included
    yaml::Style style = yaml::Style::Plain;
    model::ItemRef from; ///< the item that refers; no name for global settings
    QString key;         ///< its key, dotted below the first level
    bool byTemplate = false; ///< the text there is a template that becomes the name: no place to write another name at
    bool isWholeList = false; ///< the scalar stands for a list of one
    /// The key is `default`, or is omitted; `where` is then the name of the entry that omits it.
    bool byDefault = false;
    model::ItemRef to = {}; ///< by its canonical name; the project may lack it
};

/// The index of references for one file, whose text may be newer than `loaded`. It follows the schema, and includes
/// config.apply_…, the names of an overlay's entries, defaults and templates.
QList<Mention> mentionsIn(const Loaded &loaded, const QString &file, const yaml::Node &root);
/// Every reference to an item, in the order of files and lines, inactive overlays included; the item's own name is none.
QList<Mention> mentionsOf(const Loaded &loaded, const model::ItemRef &item);
/// The reference at a position of such a file.
std::optional<Mention> mentionAt(const Loaded &loaded, const QString &file, const yaml::Node &root, int line, int column);
/// The entry that declares an item, also if an overlay adds or undeclares it. No file if there is none.
Location declarationOf(const Loaded &loaded, const model::ItemRef &item);

} // namespace csis::config
