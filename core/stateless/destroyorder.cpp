// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/destroyorder.h"

#include "core/stateless/declaredsettings.h"
#include "core/stateless/identity.h"
#include "core/stateless/templates.h"

#include <QJsonDocument>
#include <unordered_map>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

/// The destroyed instances of one block, with what AWS shows of their references.
struct DestroyedBlock
{
    Address address;
    QList<Destroyed> instances;
    QString text;      ///< all attributes
    QStringList names; ///< by which others refer to the instances

    bool hasRemoved() const { return !std::ranges::all_of(instances, &Destroyed::isDeclared); }
    bool isLeftover() const { return instances.first().isLeftover; }
    bool isRecorded() const
    {
        return std::ranges::none_of(instances,
                                    [](const Destroyed &one) { return one.seed->record.isEmpty(); });
    }
    bool mentions(const DestroyedBlock &other) const
    {
        return std::ranges::any_of(other.names, [this](const QString &name) { return text.contains(name); });
    }
};

// By declaration, after any move.
QMap<QString, DestroyedBlock> groupByBlock(const QList<Destroyed> &resources, const PlanView &view)
{
    QMap<QString, DestroyedBlock> blocks;
    for (const Destroyed &resource : resources) {
        const Seed &seed = *resource.seed;
        const PlannedInstance *instance = view.find(seed.address.text());
        const Address address = instance ? instance->address : seed.address;
        const QJsonObject attributes = merged(seed.attributes, instance ? instance->before : QJsonObject());
        DestroyedBlock &block = blocks[address.declaration()];
        block.address = address;
        block.instances.append(resource);
        block.text += seed.id + QString::fromUtf8(QJsonDocument(attributes).toJson(QJsonDocument::Compact));
        block.names += {seed.id, attributes["arn"_L1].toString(), attributes["name"_L1].toString()};
        block.names.removeAll(QString());
    }
    return blocks;
}

/// The configuration's dependencies, plus inferred ones. OpenTofu can always apply the result: it has no
/// cycle, and whatever a block with `create_before_destroy` depends on has that flag too.
class InferredDependencies
{
public:
    explicit InferredDependencies(const BlockGraph &graph) : m_graph(graph) {}

    /// Direct and indirect ones.
    const QSet<QString> &of(const QString &block)
    {
        if (!m_all.contains(block)) {
            QSet<QString> all;
            for (const QString &configured : m_graph.dependenciesOf(block)) {
                all.insert(configured);
                if (const auto known = m_all.find(configured); known != m_all.end())
                    all += known->second;
            }
            m_all.emplace(block, all);
        }
        return m_all.at(block);
    }

    /// Does nothing if the dependency contradicts the earlier ones.
    void add(const QString &block, const QString &dependency)
    {
        if (block == dependency || of(block).contains(dependency) || of(dependency).contains(block) ||
            (createsBeforeDestroy(block) && !setCreateBeforeDestroy(dependency)))
            return;
        const QSet<QString> added = of(dependency) + QSet{dependency};
        for (auto &[name, all] : m_all) {
            if ((name == block || all.contains(block)) && !all.contains(dependency))
                all += added;
        }
    }

    bool createsBeforeDestroy(const QString &block) const
    {
        return m_graph.createsBeforeDestroy(block) || m_createdFirst.contains(block);
    }

    /// Returns false if that would change a block of the configuration.
    bool setCreateBeforeDestroy(const QString &block)
    {
        const QSet<QString> affected = of(block) + QSet{block};
        if (std::ranges::any_of(affected, [this](const QString &one) {
                return m_graph.contains(one) && !createsBeforeDestroy(one);
            }))
            return false;
        m_createdFirst += affected;
        return true;
    }

private:
    const BlockGraph &m_graph;
    std::unordered_map<QString, QSet<QString>> m_all;
    QSet<QString> m_createdFirst;
};

void orderLeftovers(const DestroyedBlock &block, const PlanView &view, InferredDependencies &dependencies)
{
    const QString name = block.address.declaration();
    // An edited rule or route can conflict with the old one, so the old one is destroyed first, unless the
    // new one's block asks for the opposite.
    bool hasSuccessor = false;
    for (const PlannedInstance &instance : view.instances) {
        if (instance.address.type == block.address.type && instance.isNew()) {
            dependencies.add(name, instance.address.declaration());
            hasSuccessor = true;
        }
    }
    // The parent's tag forgets such a setting only after the destroy has succeeded.
    for (const Destroyed &one : block.instances) {
        if (const PlannedInstance *parent =
                parentThatDeclared(*rowOf(block.address.type), one.seed->attributes, view))
            dependencies.add(name, parent->address.declaration());
    }
    if (hasSuccessor)
        dependencies.setCreateBeforeDestroy(name);
}

/// The reasons to assume a dependency between two destroyed blocks, the most reliable first.
enum class Evidence : quint8 { BlockOfSameType, Attribute, Layer };

bool suggests(Evidence evidence, const DestroyedBlock &one, const DestroyedBlock &other,
              const BlockGraph &graph)
{
    // An untagged resource may have been an instance of any block of its type, unless it refers to `one`.
    if (evidence == Evidence::BlockOfSameType)
        return other.isLeftover() && one.hasRemoved() &&
               std::ranges::none_of(
                   one.instances,
                   [&](const Destroyed &own) { return other.text.contains(u'"' + own.seed->id + u'"'); }) &&
               std::ranges::any_of(
                   graph.dependenciesOf(one.address.declaration()), [&](const QString &block) {
                       return parseAddress(block).value_or(Address()).type == other.address.type;
                   });
    if (layerOf(other.address) >= layerOf(one.address))
        return false;
    return evidence == Evidence::Layer ? one.hasRemoved() && other.hasRemoved()
                                       : (one.hasRemoved() || other.hasRemoved()) && one.mentions(other);
}

} // namespace

int layerOf(const Address &address)
{
    const TypeRow *row = rowOf(address.type);
    return row ? row->layer : 0;
}

void orderDestroys(const QList<Destroyed> &resources, const PlanView &view, const BlockGraph &graph)
{
    const QMap<QString, DestroyedBlock> blocks = groupByBlock(resources, view);
    InferredDependencies dependencies(graph);
    for (const DestroyedBlock &block : blocks) {
        if (block.isLeftover())
            orderLeftovers(block, view, dependencies);
    }
    for (const Evidence evidence : {Evidence::BlockOfSameType, Evidence::Attribute, Evidence::Layer}) {
        for (const auto &[name, block] : blocks.asKeyValueRange()) {
            for (const auto &[otherName, other] : blocks.asKeyValueRange()) {
                if (!block.isRecorded() && !dependencies.of(name).contains(otherName) &&
                    suggests(evidence, block, other, graph))
                    dependencies.add(name, otherName);
            }
        }
    }
    for (const auto &[name, block] : blocks.asKeyValueRange()) {
        QStringList all = dependencies.of(name).values();
        all.sort();
        const bool isAsConfigured = all == graph.dependenciesOf(name);
        for (const Destroyed &one : block.instances) {
            // A record has the real dependencies, and a needless change of a seed costs another plan.
            if (!one.seed->record.isEmpty() || (one.isDeclared && isAsConfigured))
                continue;
            one.seed->dependencies = all;
            one.seed->createsBeforeDestroy = dependencies.createsBeforeDestroy(name);
        }
    }
}

} // namespace csis::stateless
