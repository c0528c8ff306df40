// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/tofustate.h"

#include "core/base/jsonnumbers.h"

#include <QCoreApplication>
#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis {
namespace {

struct StateText
{
    Q_DECLARE_TR_FUNCTIONS(AppliedState)
};

} // namespace

StateResource stateResource(const QJsonValue &json)
{
    // With for_each on a provider, each instance names its own configuration and the resource none.
    const QJsonValue owner = json["provider"_L1].isString() ? json : json["instances"_L1][0];
    StateResource resource{json["module"_L1].toString(), json["type"_L1].toString(),
                           json["name"_L1].toString(), owner["provider"_L1].toString(),
                           json["mode"_L1] != "data"_L1 && json["mode"_L1] != "ephemeral"_L1};
    for (const QJsonValue one : json["instances"_L1].toArray())
        resource.instances.append({one["index_key"_L1], one["deposed"_L1].toString(),
                                   one["status"_L1] == "tainted"_L1, one["attributes"_L1].toObject(),
                                   one.toObject()});
    return resource;
}

Result<TofuState> readTofuState(const QByteArray &json, JsonNumbers numbers)
{
    constexpr int format = 4;
    const QString id = u"state.unreadable"_s;
    if (json.trimmed().isEmpty())
        return {};
    QJsonParseError error;
    const QJsonDocument top = (numbers == JsonNumbers::Exact ? readExactJson : readStateJson)(json, &error);
    if (!top.isObject())
        return failure(id, StateText::tr("the state cannot be read as JSON (at byte %1: %2)")
                               .arg(QString::number(error.offset), error.errorString()));
    if (top.object().contains("encrypted_data"_L1))
        return failure(id, StateText::tr("the state is encrypted"), u"encrypted"_s);
    if (const int found = top["version"_L1].toInt(); found != format)
        return failure(
            id, StateText::tr("the state has format %1; only format %2 is supported").arg(found).arg(format));
    const QJsonValue resources = top["resources"_L1];
    if (!resources.isArray() && !resources.isUndefined() && !resources.isNull())
        return failure(id, StateText::tr("the resources of the state are not a list"));
    TofuState state{top["lineage"_L1].toString(), top["serial"_L1].toInteger(), top["outputs"_L1].toObject(),
                    top.object()};
    for (const QJsonValue resource : resources.toArray())
        state.resources.append(stateResource(resource));
    return state;
}

QString moduleCallOf(const QString &address)
{
    return address.section(u'.', 0, 1).section(u'[', 0, 0);
}

} // namespace csis
