// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/projection.h"

#include "core/base/jsonnumbers.h"
#include "core/gate/projectedstate.h"
#include "core/stateless/say.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QMap>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

QJsonObject instanceOf(const Seed &seed)
{
    QJsonObject attributes = seed.attributes;
    attributes.insert(u"id"_s, seed.id);
    QJsonObject instance{{u"schema_version"_s, seed.schemaVersion}, {u"attributes"_s, attributes}};
    instance = seed.record["instance"_L1].toObject(instance);
    if (const auto *number = std::get_if<qint64>(&seed.address.key))
        instance.insert(u"index_key"_s, *number);
    else if (const auto *text = std::get_if<QString>(&seed.address.key))
        instance.insert(u"index_key"_s, *text);
    if (!seed.deposed.isEmpty())
        instance.insert(u"deposed"_s, seed.deposed);
    if (seed.isTainted)
        instance.insert(u"status"_s, u"tainted"_s);
    if (seed.createsBeforeDestroy)
        instance.insert(u"create_before_destroy"_s, true);
    if (!seed.dependencies.isEmpty())
        instance.insert(u"dependencies"_s, QJsonArray::fromStringList(seed.dependencies));
    return instance;
}

QByteArray stateWith(const QJsonObject &outputs, const QJsonArray &resources)
{
    const QJsonDocument state(QJsonObject{{u"version"_s, 4},
                                     {u"terraform_version"_s, u"1.0.0"_s},
                                     {u"serial"_s, 1},
                                     {u"lineage"_s, gate::projectedLineage},
                                     {u"outputs"_s, outputs},
                                     {u"resources"_s, resources},
                                     {u"check_results"_s, QJsonValue()}});
    return untagNumbers(state.toJson(QJsonDocument::Compact));
}

} // namespace

QByteArray writeProjection(const QList<Seed> &seeds, const QString &providerSource)
{
    // Instances of one block stand together, as the tool wants them.
    QMap<QString, QJsonObject> resources;
    for (const Seed &seed : seeds) {
        QJsonObject &resource = resources[seed.address.block()];
        if (resource.isEmpty()) {
            const QString provider = u"provider[\"%1\"]"_s.arg(providerSource) + (seed.provider.isEmpty() ? QString() : u'.' + seed.provider);
            resource = {{u"mode"_s, u"managed"_s}, {u"type"_s, seed.address.type}, {u"name"_s, seed.address.name}, {u"provider"_s, provider}};
            if (!seed.address.type.startsWith("aws_"_L1))
                resource.insert(u"provider"_s, seed.record["provider"_L1]);
            if (!seed.address.module.isEmpty())
                resource.insert(u"module"_s, seed.address.module);
        }
        QJsonArray instances = resource.value("instances"_L1).toArray();
        instances.append(instanceOf(seed));
        resource.insert(u"instances"_s, instances);
    }
    QJsonArray list;
    for (const QJsonObject &resource : std::as_const(resources))
        list.append(resource);
    return stateWith({}, list);
}

Result<QByteArray> outputsOf(const QByteArray &state)
{
    const QJsonObject document = readExactJson(state).object();
    if (!document["outputs"_L1].isObject())
        return failure(u"stateless.state"_s, tr("Cannot read the outputs"));
    QJsonObject outputs = document["outputs"_L1].toObject();
    for (const QString &name : outputs.keys()) {
        if (outputs[name]["sensitive"_L1].toBool())
            outputs.remove(name);
    }
    return stateWith(outputs, {});
}

} // namespace csis::stateless
