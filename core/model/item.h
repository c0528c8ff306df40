// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"
#include "core/yaml/node.h"

#include <QHash>
#include <QMap>
#include <QStringList>

#include <memory>

namespace csis::model {

using Tags = QMap<QString, QString>;

/// Names one thing of the tree: kind is the list it stands in ("instances", "storage_builders", …; "config" for the
/// global settings), name its canonical name.
struct ItemRef {
    QString kind;
    QString name;

    friend bool operator==(const ItemRef &, const ItemRef &) = default;
    friend auto operator<=>(const ItemRef &, const ItemRef &) = default;
};
inline size_t qHash(const ItemRef &ref, size_t seed = 0)
{
    return qHashMulti(seed, ref.kind, ref.name);
}

/// The files of nodes that overlays laid over others, by identity; null where there are none.
using OverlaidNodes = std::shared_ptr<const QHash<const void *, QString>>;
/// Where a node is written that stands in `file` unless an overlay brought it.
inline Location placeOf(const yaml::Node &at, const QString &file, const OverlaidNodes &overlaid)
{
    return {overlaid ? overlaid->value(at.identity(), file) : file, at.range()};
}

/// What everything that has a name in the tree shares.
struct Item {
    QString kind;        ///< the list it stands in
    QString name;        ///< canonical: trimmed, lower case, spaces and ':' as '_'
    QString displayName; ///< as written
    QString description;
    QStringList aliases;
    Tags tags;
    yaml::Node config;
    QString file;         ///< where it was declared, relative to the root
    yaml::Node node;      ///< its mapping, with ranges; shorthands are in their long form
    bool transient = false; ///< declared by an overlay only
    OverlaidNodes overlaid; ///< what does not stand in `file`

    ItemRef ref() const { return {kind, name}; }
    /// Where one of its nodes is written.
    Location placeOf(const yaml::Node &at) const { return model::placeOf(at, file, overlaid); }
    /// Where a key and its value are written.
    Location placeOf(const yaml::Entry &entry) const
    {
        return {placeOf(entry.value).file, {entry.key.range().begin, entry.value.range().end}};
    }
};

} // namespace csis::model
