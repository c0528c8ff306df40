// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/appliedstate.h"

#include "core/base/jsonnumbers.h"
#include "core/base/text.h"
#include "core/gate/storedvalue.h"
#include "core/hcl/body.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

struct Applied {
    Q_DECLARE_TR_FUNCTIONS(AppliedState)
};

constexpr int knownVersion = 4;

// The call in the root module: `module.a[0].module.b` is within `module.a`.
QString moduleCall(const QString &address)
{
    return address.section(u'.', 0, 1).section(u'[', 0, 0);
}

QString addressInModule(const QJsonObject &resource, const QJsonValue &instance)
{
    const QString address = resource["type"_L1].toString() + u'.' + resource["name"_L1].toString();
    const QJsonValue key = instance["index_key"_L1];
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
QByteArray attributesOf(const QJsonObject &resource, const QJsonValue &instance)
{
    static const QJsonArray unset{QJsonValue(), QString(), QJsonArray(), QJsonObject()};
    QJsonObject attributes = instance["attributes"_L1].toObject();
    for (const QString &key : attributes.keys()) {
        if (unset.contains(attributes.value(key)))
            attributes.remove(key);
    }
    return addressInModule(resource, instance).toUtf8() + QJsonDocument(attributes).toJson(QJsonDocument::Compact);
}

QMap<QString, QString> digestsOf(const QJsonArray &resources)
{
    QMap<QString, QByteArrayList> parts;
    for (const QJsonValue &value : resources) {
        const QJsonObject resource = value.toObject();
        if (resource["mode"_L1] != "managed"_L1 || resource["name"_L1] == gate::sharedRecordsName)
            continue;
        const QString module = moduleCall(resource["module"_L1].toString());
        for (const QJsonValue &instance : resource["instances"_L1].toArray())
            parts[module.isEmpty() ? addressInModule(resource, {}) : module].append(attributesOf(resource, instance));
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
    RootState state;
    if (json.trimmed().isEmpty())
        return state;
    QJsonParseError error;
    const QJsonDocument document = readStateJson(json, &error);
    const QJsonObject top = document.object();
    if (!document.isObject()) {
        return failure(u"state.unreadable"_s,
                       Applied::tr("the state cannot be read as JSON (at byte %1: %2)").arg(error.offset).arg(error.errorString()));
    }
    if (top["version"_L1].toInt() != knownVersion)
        return failure(u"state.unreadable"_s, Applied::tr("the state has format %1; only format %2 is supported").arg(top["version"_L1].toInt()).arg(knownVersion));
    state.lineage = top["lineage"_L1].toString();
    state.serial = top["serial"_L1].toInteger();
    const QJsonArray resources = top["resources"_L1].toArray();
    const QJsonObject outputs = top["outputs"_L1].toObject();
    state.empty = resources.isEmpty() && outputs.isEmpty();
    state.digests = digestsOf(resources);
    if (!state.empty)
        state.content = sha256Hex(QJsonDocument(QJsonArray{resources, outputs}).toJson(QJsonDocument::Compact));
    for (const QJsonValue &value : resources) {
        const QJsonObject resource = value.toObject();
        if (resource["mode"_L1].toString() != "managed"_L1)
            continue;
        const QJsonArray instances = resource["instances"_L1].toArray();
        for (const QJsonValue &one : instances)
            state.addresses += one["deposed"_L1].toString().isEmpty() ? 1 : 0;
        const QString parent = resource["module"_L1].toString();
        QMap<QString, QString> parts;
        for (const QJsonValue &one : instances) {
            const QString address = addressInModule(resource, one);
            if (one["status"_L1].toString() == "tainted"_L1)
                state.tainted.append(parent.isEmpty() ? address : parent + u'.' + address);
            else if (one["deposed"_L1].toString().isEmpty())
                parts.insert(address, importId(resource["type"_L1].toString(), one["attributes"_L1]));
        }
        const QString module = moduleCall(resource["module"_L1].toString());
        if (instances.isEmpty() || module.isEmpty())
            continue;
        StateMachine &machine = state.modules[module];
        machine.parts.insert(parts);
        if (resource["type"_L1].toString() != "aws_instance"_L1 || !machine.id.isEmpty())
            continue;
        const QJsonObject attributes = instances.first()["attributes"_L1].toObject();
        machine = {attributes["id"_L1].toString(), attributes["ami"_L1].toString(), attributes["private_dns"_L1].toString(),
                   attributes["private_ip"_L1].toString(), machine.parts, attributes["root_block_device"_L1][0]["volume_size"_L1].toInt()};
    }
    return state;
}

} // namespace csis::lifecycle
