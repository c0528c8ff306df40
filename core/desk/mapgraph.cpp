// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/mapgraph.h"

#include "core/aws/place.h"
#include "core/aws/volumesettings.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/applied.h"
#include "core/rules/rules.h"

#include <QCoreApplication>
#include <QHash>
#include <QJsonDocument>
#include <QJsonValue>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::desk {

namespace {

constexpr qsizetype collapseAbove = 60;
constexpr qsizetype groupSize = 40;

struct MapText
{
    Q_DECLARE_TR_FUNCTIONS(csis::desk::MapGraph)
};

aws::RuntimeView runtimeViewOf(const config::Configuration &project, const model::Builder *builder)
{
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(project, *builder) : nullptr;
    if (!runtime)
        return {};
    aws::RuntimeView view = aws::viewOf(*runtime);
    if (view.zone.isEmpty() && runtime->networking) {
        if (const model::AwsSubnet *subnet = runtime->networking->defaultSubnet())
            view.zone = subnet->availabilityZone;
    }
    return view;
}

QString zoneTitle(const aws::RuntimeView &runtime, const QString &declared, bool zonal)
{
    if (runtime.region.isEmpty())
        return MapText::tr("Externally managed");
    if (!zonal)
        return MapText::tr("%1, all zones").arg(runtime.region);
    if (!declared.isEmpty())
        return declared;
    return runtime.zone.isEmpty() ? MapText::tr("%1, default zone").arg(runtime.region) : runtime.zone;
}

QList<MapNode> declaredNodes(const config::Configuration &project)
{
    QList<MapNode> nodes;
    for (const model::Instance &instance : project.instances) {
        const auto runtime =
            runtimeViewOf(project, project.builder(config::BuilderClass::Instance, instance.type));
        nodes.append({instance.ref(), instance.displayName,
                      (instance.machineType.isEmpty() ? runtime.machineType : instance.machineType) +
                          u" · "_s + instance.image,
                      u"instance"_s, zoneTitle(runtime, instance.availabilityZone, true)});
    }
    for (const model::Storage &storage : project.storages) {
        const auto *builder =
            project.builderAs<model::StorageBuilder>(config::BuilderClass::Storage, storage.type);
        const model::StorageTraits traits = builder ? builder->traits() : model::StorageTraits();
        const auto *volume = dynamic_cast<const model::EbsBuilder *>(builder);
        const bool active = storage.state == "active"_L1;
        const QString detail =
            volume ? MapText::tr("%1 GiB").arg(aws::volumeSettingsOf(*volume, storage).size) : storage.type;
        nodes.append({storage.ref(), storage.displayName,
                      traits.capability.toUpper() + u" · "_s + (active ? detail : storage.state),
                      traits.capability,
                      zoneTitle(runtimeViewOf(project, builder), storage.availabilityZone, traits.zonal),
                      active ? MapStatus::Deployed : MapStatus::Inactive});
    }
    return nodes;
}

// Problems, and the drift that the last state query found.
QList<MapMark> reportedMarks(const rules::Verdict &verdict)
{
    QList<MapMark> marks;
    for (const Diagnostic &problem : verdict.diagnostics) {
        const model::Item *item =
            verdict.loaded.configuration->itemAt(problem.where.file, problem.where.range.begin.line);
        if (item && problem.severity != Severity::Info && !rules::isPendingChange(problem))
            marks.append({item->ref(),
                          problem.severity == Severity::Error ? MapStatus::Error : MapStatus::Warning,
                          problem.message});
    }
    const QJsonDocument report = QJsonDocument::fromJson(verdict.tree.files.value(config::stateReportFile));
    const meta::AppliedRoots roots = meta::appliedRoots(verdict.meta);
    for (const QJsonValue drift : report["drift"_L1].toArray()) {
        const model::ItemRef item{drift["kind"_L1].toString() + u's', drift["name"_L1].toString()};
        // A run queries the state before it applies. Run IDs sort by time.
        const QString applied = roots.value(lifecycle::recordedRoot(verdict.meta, item)).run;
        if (applied.isEmpty() || applied < report["run"_L1].toString())
            marks.append({item, MapStatus::Drifted, drift["detail"_L1].toString()});
    }
    return marks;
}

void markNodes(QList<MapNode> &nodes, const QList<MapMark> &marks)
{
    QHash<model::ItemRef, qsizetype> positions;
    for (qsizetype i = 0; i < nodes.size(); ++i)
        positions.insert(nodes[i].item, i);
    for (const MapMark &mark : marks) {
        if (!positions.contains(mark.item)) {
            if (mark.status != MapStatus::Removed)
                continue;
            positions.insert(mark.item, nodes.size());
            nodes.append({mark.item, mark.item.name, MapText::tr("still deployed"),
                          mark.item.kind == "instances"_L1 ? u"instance"_s : QString(),
                          MapText::tr("No longer declared")});
        }
        MapNode &node = nodes[positions[mark.item]];
        node.status = std::max(node.status, mark.status);
        node.notes.append(mark.note);
    }
}

MapNode groupNode(const QList<MapNode> &members, const QString &key)
{
    const MapNode &first = members.first();
    const QString title =
        first.item.kind == "instances"_L1 ? MapText::tr("%1 instances") : MapText::tr("%1 storages");
    return {{first.item.kind, {}},
            title.arg(members.size()),
            first.title + u" … "_s + members.last().title,
            first.type,
            first.zone,
            std::ranges::max_element(members, {}, &MapNode::status)->status,
            {MapText::tr("Click to expand this group.")},
            key};
}

// Returns the index of the node that represents each item.
QHash<model::ItemRef, qsizetype> addNodes(MapGraph &graph, const QList<MapNode> &nodes,
                                          const QSet<QString> &expanded)
{
    QMap<QString, QList<MapNode>> families;
    for (const MapNode &node : nodes) {
        families[node.zone + u'/' + node.type].append(node);
        graph.zones.insert(node.zone, {});
    }
    QHash<model::ItemRef, qsizetype> positions;
    for (const auto &[family, all] : families.asKeyValueRange()) {
        for (qsizetype start = 0; start < all.size(); start += groupSize) {
            const QList<MapNode> members = all.mid(start, groupSize);
            const QString key = family + u'/' + QString::number(start);
            const bool collapsed =
                nodes.size() > collapseAbove && members.size() > 3 && !expanded.contains(key);
            if (collapsed)
                graph.nodes.append(groupNode(members, key));
            for (const MapNode &member : members) {
                if (!collapsed)
                    graph.nodes.append(member);
                positions.insert(member.item, graph.nodes.size() - 1);
            }
        }
    }
    return positions;
}

} // namespace

MapGraph buildMap(const rules::Verdict &verdict, const QList<MapMark> &marks, const QSet<QString> &expanded)
{
    MapGraph graph;
    if (!verdict.loaded.configuration)
        return graph;
    // The map can be exported, so it must not contain decrypted values.
    const config::Configuration &project = verdict.loaded.configuration->forEmission();
    QList<MapNode> nodes = declaredNodes(project);
    markNodes(nodes, marks + reportedMarks(verdict));
    const auto positions = addNodes(graph, nodes, expanded);
    QSet<std::pair<qsizetype, qsizetype>> connected;
    for (const model::Instance &instance : project.instances) {
        const meta::LaunchParameters launch = verdict.meta.launchParams.value(instance.name);
        for (const model::StorageMapping &mount : instance.storages) {
            const qsizetype from = positions.value(instance.ref());
            const qsizetype to = positions.value({u"storages"_s, mount.storage}, -1);
            if (to < 0 || connected.contains({from, to}))
                continue;
            connected.insert({from, to});
            const bool single = graph.nodes[from].group.isEmpty() && graph.nodes[to].group.isEmpty();
            const bool mounted = launch.launched && std::ranges::contains(launch.mounts, mount.storage,
                                                                          &meta::LaunchMount::storage);
            graph.mounts.append({from, to, single ? mount.mountPoint : QString(), !mounted});
        }
    }
    return graph;
}

} // namespace csis::desk
