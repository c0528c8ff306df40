// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/ownimage.h"
#include "core/config/volumezones.h"
#include "core/model/singlefile.h"

namespace csis::config {

/// What the implied values of a single-file project are derived from.
struct ImpliedProject
{
    yaml::Node written;
    model::SingleFileKeys keys; ///< the valid ones
    QString id;                 ///< as it appears in the names of roles and buckets; a rename keeps it
    VolumeZones keptZones = {};

    QString bucketName(const QString &suffix) const;
    /// Empty if only `subnet_id` decides it.
    QString zone() const;
    /// The zone that an entry names, unless it is the project's or the project has its own subnet.
    QString otherZoneOf(const yaml::Node &entry) const;
    bool hasOtherZones() const;
    bool isOtherZone(const QString &name) const;
    /// A deployed volume stays in its zone when it is no longer attached to the instance that put it there.
    void keepZones(const VolumeZones &deployed);
};

using ImpliedKeys = QList<std::pair<QString, QString>>;
/// A line of YAML, unless the list is empty.
QString listIfSet(const QString &start, const QStringList &entries);
/// A line of YAML for each key that `written` lacks.
QString missingKeys(const yaml::Node &written, const ImpliedKeys &keys, const QString &indent);

/// The names of the implied images, each with its distribution.
const QList<std::pair<QString, QString>> &impliedImageSources();
inline constexpr QLatin1StringView armImageSuffix("-arm64");
/// The arm64 variants of those images that the instances need.
QStringList armImagesOf(const ImpliedProject &project);
/// By name.
QMap<QString, OwnImage> ownImagesOf(const ImpliedProject &project);

/// The group, and the implied keys of users, storages and instances, as YAML. An instance's `image` is there
/// even if it is written, when its arm64 variant or the image of its SSM parameter takes its place.
QString impliedEntries(const ImpliedProject &project);

/// Files belong to IDs, so a user's ID must not depend on who else is listed, or in what order.
quint32 impliedUid(const QString &name);

} // namespace csis::config
