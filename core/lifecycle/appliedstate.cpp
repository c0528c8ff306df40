// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/appliedstate.h"

#include "core/base/text.h"
#include "core/base/tofustate.h"
#include "core/deployed/resourcekind.h"
#include "core/gate/storedvalue.h"
#include "core/hcl/body.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

QString addressInModule(const StateResource &resource, const QJsonValue &key)
{
    const QString address = resource.type + u'.' + resource.name;
    if (key.isString())
        return address + u'[' + QString::fromUtf8(hcl::quoted(key.toString())) + u']';
    return key.isDouble() ? address + u"[%1]"_s.arg(key.toInt()) : address;
}

QString importId(const QString &type, const QJsonValue &attributes)
{
    if (type != "aws_volume_attachment"_L1)
        return attributes["id"_L1].toString();
    return attributes["device_name"_L1].toString() + u':' + attributes["volume_id"_L1].toString() + u':' + attributes["instance_id"_L1].toString();
}

// A refresh turns attributes that are not set into empty ones.
QByteArray attributesOf(const StateResource &resource, const StateInstance &instance, const QStringList &ignored)
{
    static const QJsonArray unset{QJsonValue(), QString(), QJsonArray(), QJsonObject()};
    QJsonObject attributes = instance.attributes;
    for (const QString &key : attributes.keys()) {
        if (unset.contains(attributes.value(key)) || ignored.contains(key))
            attributes.remove(key);
    }
    return addressInModule(resource, instance.index).toUtf8() + QJsonDocument(attributes).toJson(QJsonDocument::Compact);
}

// A migration that is resumed must still recognize the old state's copy.
QJsonArray withoutNewLocation(QJsonArray resources)
{
    for (qsizetype i = resources.size() - 1; i >= 0; --i) {
        if (resources.at(i)["name"_L1] == gate::newLocationName)
            resources.removeAt(i);
    }
    return resources;
}

QMap<QString, QString> digestsOf(const QList<StateResource> &resources, bool withRefreshed)
{
    QMap<QString, QByteArrayList> parts;
    for (const StateResource &resource : resources) {
        if (!resource.isManaged || resource.name == gate::sharedRecordsName || resource.name == gate::newLocationName)
            continue;
        const QString module = moduleCallOf(resource.module);
        const deployed::ResourceKind *kind = withRefreshed ? nullptr : deployed::ResourceKind::of(resource.type);
        for (const StateInstance &instance : resource.instances)
            parts[module.isEmpty() ? addressInModule(resource, {}) : module].append(attributesOf(resource, instance, kind ? kind->refreshed : QStringList()));
    }
    QMap<QString, QString> digests;
    for (const auto &[address, texts] : parts.asKeyValueRange()) {
        std::ranges::sort(texts);
        digests.insert(address, sha256Hex(texts.join('\n')));
    }
    return digests;
}

} // namespace

Result<RootState> readRootState(const QByteArray &json)
{
    const Result<TofuState> read = readTofuState(json);
    if (!read)
        return std::unexpected(read.error());
    RootState state;
    state.lineage = read->lineage;
    state.serial = read->serial;
    state.empty = read->resources.isEmpty() && read->outputs.isEmpty();
    state.outputs = read->outputs.keys();
    state.digests = digestsOf(read->resources, true);
    state.appliedDigests = digestsOf(read->resources, false);
    if (!state.empty)
        state.content = sha256Hex(QJsonDocument(QJsonArray{withoutNewLocation(read->json["resources"_L1].toArray()), read->outputs}).toJson(QJsonDocument::Compact));
    for (const StateResource &resource : read->resources) {
        if (!resource.isManaged)
            continue;
        QMap<QString, QJsonObject> current;
        for (const StateInstance &one : resource.instances) {
            state.addresses += one.deposed.isEmpty() ? 1 : 0;
            const QString address = addressInModule(resource, one.index);
            if (one.isTainted)
                state.tainted.append(resource.module.isEmpty() ? address : resource.module + u'.' + address);
            else if (one.deposed.isEmpty())
                current.insert(address, one.attributes);
        }
        if (resource.instances.isEmpty())
            continue;
        StateMachine &machine = state.modules[moduleCallOf(resource.module)];
        machine.state.resources.insert(current);
        for (const auto &[address, attributes] : current.asKeyValueRange())
            machine.parts.insert(address, importId(resource.type, attributes));
        if (resource.type != "aws_instance"_L1 || !machine.id.isEmpty())
            continue;
        const QJsonObject &attributes = resource.instances.first().attributes;
        machine = {attributes["id"_L1].toString(), attributes["ami"_L1].toString(), attributes["private_dns"_L1].toString(),
                   attributes["private_ip"_L1].toString(), machine.parts, machine.state};
    }
    return state;
}

} // namespace csis::lifecycle
