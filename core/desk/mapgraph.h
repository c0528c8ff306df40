// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/verdict.h"

#include <QMap>
#include <QPointF>
#include <QRectF>
#include <QSet>
#include <QSizeF>

namespace csis::desk {

/// Ordered by priority: a node shows the highest status that applies.
enum class MapStatus {
    Deployed,
    Inactive,
    New,
    Changed,
    Warning,
    Differs,
    Drifted,
    Replaced,
    Removed,
    Error
};

struct MapMark
{
    model::ItemRef item;
    MapStatus status = MapStatus::Deployed;
    QString note;
    friend bool operator==(const MapMark &, const MapMark &) = default;
};

struct MapNode
{
    model::ItemRef item; ///< the name is empty for a collapsed group
    QString title;
    QString detail;
    QString type; ///< "instance", "ebs", "efs" or "s3"; empty if unknown
    QString zone;
    MapStatus status = MapStatus::Deployed;
    QStringList notes = {};
    QString group = {}; ///< identifies a collapsed group
    QRectF box = {};
    QString cost = {};       ///< the monthly estimate, as text
    QString liveStatus = {}; ///< as the Overview shows it; empty if it was not read
};

struct MapMount
{
    qsizetype instance = 0; ///< index into MapGraph::nodes
    qsizetype storage = 0;
    QString label;
    bool pending = false;
};

/// The diagram of a project. Geometry is empty until applyLayout() has run.
struct MapGraph
{
    QList<MapNode> nodes;
    QList<MapMount> mounts;
    QMap<QString, QRectF> zones;
    QSizeF size;
};

/// `marks` adds pending changes and drift. In a large project, groups that are not in `expanded` are
/// collapsed.
MapGraph buildMap(const rules::Verdict &verdict, const QList<MapMark> &marks, const QSet<QString> &expanded);

} // namespace csis::desk
