// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/destroyorder.h"

#include "core/stateless/declaredsettings.h"
#include "core/stateless/identity.h"
#include "core/stateless/templates.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

/// A resource with what AWS shows of its references.
struct Described : Destroyed
{
    QString text;      ///< all attributes
    QStringList names; ///< by which others refer to it
};

Described described(const Destroyed &resource, const PlanView &view)
{
    const PlannedInstance *instance = view.find(resource.seed->address.text());
    const QJsonObject attributes =
        merged(resource.seed->attributes, instance ? instance->before : QJsonObject());
    QStringList names{resource.seed->id, attributes["arn"_L1].toString(), attributes["name"_L1].toString()};
    names.removeAll(QString());
    return {resource,
            resource.seed->id + QString::fromUtf8(QJsonDocument(attributes).toJson(QJsonDocument::Compact)),
            names};
}

// The configuration orders two declared resources, and the layers two undeclared ones. Between the two
// groups, a dependency that does not exist could close a cycle with those that do.
bool dependsOn(const Described &one, const Described &other)
{
    if ((one.isDeclared && other.isDeclared) || layerOf(other.seed->address) >= layerOf(one.seed->address))
        return false;
    return one.isDeclared == other.isDeclared ||
           std::ranges::any_of(other.names, [&one](const QString &name) { return one.text.contains(name); });
}

} // namespace

int layerOf(const Address &address)
{
    const TypeRow *row = rowOf(address.type);
    return row ? row->layer : 0;
}

void orderDestroys(const QList<Destroyed> &resources, const PlanView &view)
{
    QList<Described> all;
    for (const Destroyed &resource : resources)
        all.append(described(resource, view));
    for (const Described &one : std::as_const(all)) {
        Seed &seed = *one.seed;
        if (!seed.record.isEmpty())
            continue; // the record has the real dependencies
        for (const Described &other : std::as_const(all)) {
            if (dependsOn(one, other))
                seed.dependencies.append(other.seed->address.declaration());
        }
        if (one.isLeftover) {
            // An edited rule or route can conflict with the old one, so the old one is destroyed first.
            for (const PlannedInstance &instance : view.instances) {
                if (instance.address.type == seed.address.type && instance.isNew())
                    seed.dependencies.append(instance.address.declaration());
            }
            // The parent's tag forgets such a setting only after the destroy has succeeded.
            if (const PlannedInstance *parent =
                    parentThatDeclared(*rowOf(seed.address.type), seed.attributes, view))
                seed.dependencies.append(parent->address.declaration());
        }
        seed.dependencies.removeDuplicates();
    }
}

} // namespace csis::stateless
