// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/storedvalue.h"

#include "core/base/jsonnumbers.h"
#include "core/base/tofustate.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <simdjson.h>

using namespace Qt::StringLiterals;

namespace csis::gate {
namespace {

std::unexpected<Error> unreadableState()
{
    return failure(u"state.unreadable"_s,
                   QCoreApplication::translate("csis::gate", "the state is not a JSON state of format 4"));
}

bool isHolder(const StateResource &resource, QLatin1StringView name)
{
    return resource.isManaged && resource.type == storedValueType && resource.name == name &&
           resource.module.isEmpty();
}

QByteArray holderOf(QLatin1StringView name, qint64 revision, const QByteArray &text)
{
    const QJsonObject attributes{
        {u"id"_s, QString::number(revision)},
        {u"input"_s, QJsonObject{{u"type"_s, u"string"_s}, {u"value"_s, QString::fromUtf8(text)}}},
        {u"output"_s, QJsonValue()},
        {u"triggers_replace"_s, QJsonValue()}};
    const QJsonObject instance{{u"schema_version"_s, 0}, {u"attributes"_s, attributes}};
    return QJsonDocument(QJsonObject{{u"mode"_s, u"managed"_s},
                                     {u"type"_s, storedValueType},
                                     {u"name"_s, name},
                                     {u"provider"_s, uR"(provider["terraform.io/builtin/terraform"])"_s},
                                     {u"instances"_s, QJsonArray{instance}}})
        .toJson(QJsonDocument::Compact);
}

// Parsing and writing the values again could change long numbers.
bool copyResources(simdjson::ondemand::value list, QLatin1StringView name, QByteArrayList &resources)
{
    simdjson::ondemand::array array;
    if (list.get_array().get(array) != simdjson::SUCCESS)
        return false;
    for (auto element : array) {
        std::string_view raw;
        if (element.raw_json().get(raw) != simdjson::SUCCESS)
            return false;
        const QByteArray resource(raw.data(), qsizetype(raw.size()));
        if (!isHolder(stateResource(readStateJson(resource).object()), name))
            resources.append(resource);
    }
    return true;
}

} // namespace

Result<StoredValue> readStoredValue(const QByteArray &state, QLatin1StringView name)
{
    return readTofuState(state).transform([name](const TofuState &read) {
        StoredValue stored{.lineage = read.lineage, .serial = read.serial};
        for (const StateResource &resource : read.resources) {
            if (!isHolder(resource, name)) {
                stored.hasOtherResources = true;
                continue;
            }
            // One that OpenTofu created has no input.
            const QJsonObject attributes = resource.instances.value(0).attributes;
            stored.text = attributes["input"_L1]["value"_L1].toString().toUtf8();
            stored.revision = attributes["id"_L1].toString().toLongLong();
        }
        return stored;
    });
}

Result<QByteArray> withStoredValue(const QByteArray &state, QLatin1StringView name, const QByteArray &text,
                                   const QString &lineage)
{
    const Result<StoredValue> before = readStoredValue(state, name);
    if (!before)
        return std::unexpected(before.error());
    QByteArrayList members{R"("serial":)" + QByteArray::number(before->serial + 1)};
    QByteArrayList resources{holderOf(name, before->revision + 1, text)};
    const QByteArray source =
        before->lineage.isEmpty()
            ? QJsonDocument(QJsonObject{{u"version"_s, 4}, {u"lineage"_s, lineage}}).toJson()
            : state;
    const simdjson::padded_string padded(source.constData(), std::size_t(source.size()));
    simdjson::ondemand::parser parser;
    simdjson::ondemand::document document;
    simdjson::ondemand::object object;
    if (parser.iterate(padded).get(document) != simdjson::SUCCESS ||
        document.get_object().get(object) != simdjson::SUCCESS)
        return unreadableState();
    for (auto field : object) {
        std::string_view key;
        std::string_view raw;
        simdjson::ondemand::value value;
        if (field.escaped_key().get(key) != simdjson::SUCCESS ||
            field.value().get(value) != simdjson::SUCCESS)
            return unreadableState();
        if (key == "serial")
            continue;
        if (key == "resources" ? !copyResources(value, name, resources)
                               : value.raw_json().get(raw) != simdjson::SUCCESS)
            return unreadableState();
        if (!raw.empty())
            members.append('"' + QByteArrayView(key).toByteArray() + R"(":)" +
                           QByteArrayView(raw).toByteArray());
    }
    return '{' + members.join(',') + R"(,"resources":[)" + resources.join(',') + "]}";
}

} // namespace csis::gate
