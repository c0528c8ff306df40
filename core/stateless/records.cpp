// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/records.h"

#include "core/base/jsonnumbers.h"
#include "core/base/tofustate.h"
#include "core/stateless/identity.h"
#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::stateless {

std::optional<Address> addressOfRecord(const QString &key)
{
    return parseAddress(key.endsWith(u')') ? key.left(key.lastIndexOf(" (deposed "_L1)) : key);
}

Result<Records> recordsInState(const QByteArray &state)
{
    const Result<TofuState> read = readTofuState(state, JsonNumbers::Exact);
    if (!read || !read->json["resources"_L1].isArray())
        return failure(u"stateless.state"_s,
                       tr("This is not an unencrypted version 4 state. Create one with `tofu state pull`."));
    Records records;
    for (const StateResource &resource : read->resources) {
        for (const StateInstance &one : resource.instances) {
            if (!resource.isManaged)
                continue;
            QJsonObject instance = one.json;
            Address address{resource.module, resource.type, resource.name, {}};
            if (const QJsonValue key = instance.take("index_key"_L1); key.isDouble())
                address.key = key.toInteger();
            else if (key.isString())
                address.key = key.toString();
            const QString suffix = one.deposed.isEmpty() ? QString() : u" (deposed %1)"_s.arg(one.deposed);
            records.insert(address.text() + suffix,
                           {{u"provider"_s, resource.provider}, {u"instance"_s, instance}});
        }
    }
    return records;
}

Result<StoredRecords> decodeRecords(const QByteArray &json, const QString &estate)
{
    const QJsonObject document = readExactJson(json).object();
    const QJsonObject entries = document["records"_L1].toObject();
    bool isValid =
        document["format"_L1] == 1 && document["estate"_L1] == estate && document["records"_L1].isObject();
    Records records;
    for (auto one = entries.begin(); one != entries.end(); ++one) {
        const QJsonObject record = one.value().toObject();
        isValid = isValid && addressOfRecord(one.key()) && record["instance"_L1].isObject();
        records.insert(one.key(), record);
    }
    if (!isValid)
        return failure(u"stateless.records"_s,
                       tr("%1/records.json in the record store is damaged, belongs to another estate or was "
                          "written by a newer version. Restore it from a backup, or upgrade.")
                           .arg(estate));
    return StoredRecords{records, document["revision"_L1].toInteger(),
                         document["recipients"_L1].toVariant().toStringList(), true};
}

QByteArray encodeRecords(const StoredRecords &stored, const QString &estate)
{
    QJsonObject entries;
    for (const auto &[address, record] : stored.records.asKeyValueRange())
        entries.insert(address, record);
    QJsonObject document{
        {u"format"_s, 1}, {u"estate"_s, estate}, {u"revision"_s, stored.revision}, {u"records"_s, entries}};
    if (!stored.recipients.isEmpty())
        document.insert("recipients"_L1, QJsonArray::fromStringList(stored.recipients));
    return untagNumbers(QJsonDocument(document).toJson());
}

QJsonObject attributesOf(const QJsonObject &record)
{
    return record["instance"_L1]["attributes"_L1].toObject();
}

Records mergeRecords(const Records &base, const Records &ours, Records theirs)
{
    for (auto one = base.begin(); one != base.end(); ++one) {
        if (!ours.contains(one.key()))
            theirs.remove(one.key());
    }
    for (auto one = ours.begin(); one != ours.end(); ++one) {
        if (base.value(one.key()) != *one)
            theirs.insert(one.key(), *one);
    }
    return theirs;
}

QStringList conflictingRecords(const Records &one, const Records &other)
{
    QStringList addresses = one.keys();
    addresses.removeIf([&](const QString &address) {
        const QJsonObject first = attributesOf(one[address]);
        const QJsonObject second = attributesOf(other[address]);
        const TypeRow *row = rowOf(addressOfRecord(address).value_or(Address()).type);
        const QStringList paths = row && row->finding != Finding::Record ? row->unrecorded.keys() << u"id"_s
                                                                         : merged(first, second).keys();
        return !other.contains(address) || std::ranges::all_of(paths, [&](const QString &path) {
            // A refresh turns some null values into empty ones.
            const auto values = [&path](const QJsonObject &attributes) {
                auto found = valuesAt(attributes, path);
                found.removeIf(std::not_fn(hasValue));
                return found;
            };
            return path == "tags"_L1 || path == "tags_all"_L1 || values(first) == values(second);
        });
    });
    return addresses;
}

Seed seedOfRecord(const Address &address, const QJsonObject &record)
{
    // provider["registry.opentofu.org/hashicorp/aws"].alias
    const QString alias = record["provider"_L1].toString().section(u"\"]"_s, 1).mid(1);
    const QJsonValue instance = record["instance"_L1];
    return {.address = address,
            .id = instance["attributes"_L1]["id"_L1].toString(),
            .provider = alias,
            .attributes = {},
            .dependencies = {},
            .record = record,
            .deposed = instance["deposed"_L1].toString(),
            .isTainted = instance["status"_L1] == "tainted"_L1};
}

} // namespace csis::stateless
