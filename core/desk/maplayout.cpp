// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/maplayout.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonValue>
#include <QPointF>
#include <QRectF>
#include <QSet>
#include <QSizeF>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::desk {

namespace {

constexpr QSizeF mapNodeSize(216, 88);
constexpr double pointsPerInch = 72;

} // namespace

QByteArray toDot(const MapGraph &graph)
{
    QString dot =
        u"digraph { rankdir=LR; newrank=true; splines=false; nodesep=0.4; ranksep=1.9; nslimit=5; node [shape=box, fixedsize=true, label=\"\", width=%1, height=%2];\n"_s
            .arg(mapNodeSize.width() / pointsPerInch)
            .arg(mapNodeSize.height() / pointsPerInch);
    const QStringList zones = graph.zones.keys();
    for (qsizetype zone = 0; zone < zones.size(); ++zone) {
        dot += u"subgraph cluster_%1 { label=zone; margin=16;"_s.arg(zone);
        for (qsizetype i = 0; i < graph.nodes.size(); ++i) {
            if (graph.nodes[i].zone == zones[zone])
                dot += u" node_%1;"_s.arg(i);
        }
        dot += u" }\n"_s;
    }
    // Three columns keep the lines short: regional storages, instances, and the volumes in their zone.
    const auto link = [&](qsizetype instance, qsizetype storage, int weight) {
        const bool zonal = graph.nodes[storage].type == "ebs"_L1;
        dot += u"node_%1 -> node_%2 [weight=%3];\n"_s.arg(zonal ? instance : storage)
                   .arg(zonal ? storage : instance)
                   .arg(weight);
    };
    QSet<qsizetype> linked;
    for (const MapMount &mount : graph.mounts) {
        link(mount.instance, mount.storage, 1);
        linked << mount.storage;
    }
    // Edges without weight keep the other nodes in their columns.
    const auto firstOf = [&](auto matches) {
        return std::ranges::find_if(graph.nodes, matches) - graph.nodes.begin();
    };
    const qsizetype count = graph.nodes.size();
    const qsizetype instance = firstOf([](const MapNode &node) { return node.type == "instance"_L1; });
    const qsizetype regional =
        firstOf([](const MapNode &node) { return node.type != "instance"_L1 && node.type != "ebs"_L1; });
    for (qsizetype i = 0; instance < count && i < count; ++i) {
        const bool isInstance = graph.nodes[i].type == "instance"_L1;
        if (isInstance && regional < count)
            link(i, regional, 0);
        else if (!isInstance && !linked.contains(i))
            link(instance, i, 0);
    }
    return dot.toUtf8() + "}\n";
}

Result<MapGraph> applyLayout(MapGraph graph, const QByteArray &json)
{
    const QJsonDocument layout = QJsonDocument::fromJson(json);
    const QStringList bounds = layout["bb"_L1].toString().split(u',');
    if (bounds.size() != 4)
        return failure(u"map.layout"_s,
                       QCoreApplication::translate("csis::desk", "Graphviz returned no layout."));
    graph.size = {bounds[2].toDouble(), bounds[3].toDouble()};
    // Graphviz's y axis points up.
    const auto point = [&](const QString &text) {
        return QPointF(text.section(u',', 0, 0).toDouble(),
                       graph.size.height() - text.section(u',', 1, 1).toDouble());
    };
    const QStringList zones = graph.zones.keys();
    for (const QJsonValue object : layout["objects"_L1].toArray()) {
        const QString name = object["name"_L1].toString();
        const qsizetype index = name.section(u'_', 1).toUInt();
        if (name.startsWith("cluster_"_L1) && index < zones.size()) {
            const QString box = object["bb"_L1].toString();
            graph.zones[zones[index]] = QRectF(point(box), point(box.section(u',', 2))).normalized();
        } else if (index < graph.nodes.size()) {
            graph.nodes[index].box.setSize(mapNodeSize);
            graph.nodes[index].box.moveCenter(point(object["pos"_L1].toString()));
        }
    }
    return graph;
}

} // namespace csis::desk
