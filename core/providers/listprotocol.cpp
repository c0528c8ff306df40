// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/providers/listprotocol.h"

#include "core/providers/say.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <nlohmann/json.hpp>
#include <protozero/pbf_reader.hpp>
#include <protozero/pbf_writer.hpp>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

/// The fields of a message by number. Lengths are checked, so a malformed message is only empty.
class MessageFields
{
public:
    explicit MessageFields(QByteArrayView message)
    {
        try {
            for (protozero::pbf_reader reader(message.data(), size_t(message.size())); reader.next();) {
                const protozero::pbf_tag_type field = reader.tag();
                if (reader.has_wire_type(protozero::pbf_wire_type::length_delimited)) {
                    const protozero::data_view view = reader.get_view();
                    m_bytes[field].append(QByteArrayView(view.data(), qsizetype(view.size())));
                } else if (reader.has_wire_type(protozero::pbf_wire_type::varint)) {
                    m_numbers.insert(field, reader.get_uint64());
                } else {
                    reader.skip();
                }
            }
        } catch (const protozero::exception &) {
            m_bytes.clear();
        }
    }

    QList<QByteArrayView> all(quint32 field) const { return m_bytes.value(field); }
    QByteArrayView bytes(quint32 field) const { return all(field).value(0); }
    quint64 number(quint32 field) const { return m_numbers.value(field); }

private:
    QHash<quint32, QList<QByteArrayView>> m_bytes;
    QHash<quint32, quint64> m_numbers;
};

std::unexpected<Error> listError(const QString &message)
{
    return std::unexpected(Error{u"provider.list"_s, message});
}

// Diagnostic: 1 severity, 2 summary, 3 detail.
Result<void> checkDiagnostics(const QList<QByteArrayView> &diagnostics)
{
    constexpr quint64 warning = 2;
    for (const QByteArrayView message : diagnostics) {
        if (const MessageFields fields(message); fields.number(1) != warning)
            return listError(
                u"%1 %2"_s.arg(QString::fromUtf8(fields.bytes(2)), QString::fromUtf8(fields.bytes(3)))
                    .trimmed());
    }
    return {};
}

// A provider needs every member of a block. Block: 2 attributes, 3 nested blocks; both begin with 1 name.
// NestedBlock: 2 block, 3 nesting.
QJsonObject completed(QByteArrayView block, const QJsonObject &given)
{
    constexpr quint64 listNesting = 2;
    constexpr quint64 setNesting = 3;
    const MessageFields members(block);
    QJsonObject object;
    for (const QByteArrayView attribute : members.all(2)) {
        const QString name = QString::fromUtf8(MessageFields(attribute).bytes(1));
        object.insert(name, given.contains(name) ? given[name] : QJsonValue());
    }
    for (const QByteArrayView message : members.all(3)) {
        const MessageFields nested(message);
        const QString name = QString::fromUtf8(nested.bytes(1));
        QJsonArray blocks;
        for (const QJsonValue &one : given[name].toArray())
            blocks.append(completed(nested.bytes(2), one.toObject()));
        object.insert(name, nested.number(3) == listNesting || nested.number(3) == setNesting
                                ? QJsonValue(blocks)
                                : QJsonValue());
    }
    return object;
}

// Schema: 2 block. DynamicValue: 1 MessagePack.
std::string dynamicValue(QByteArrayView schema, const QJsonObject &given)
{
    const QByteArray json =
        QJsonDocument(completed(MessageFields(schema).bytes(2), given)).toJson(QJsonDocument::Compact);
    std::string packed;
    nlohmann::json::to_msgpack(nlohmann::json::parse(json.toStdString(), nullptr, false), packed);
    std::string message;
    protozero::pbf_writer(message).add_bytes(1, packed);
    return message;
}

Result<ProviderObject> objectIn(QByteArrayView value, QByteArrayView identity)
{
    const QByteArrayView packed = MessageFields(value).bytes(1);
    const nlohmann::json json = nlohmann::json::from_msgpack(packed.begin(), packed.end(), true, false);
    if (!json.is_object() && !json.is_null())
        return listError(tr("the provider returned a resource without its attributes"));
    const std::string text = json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    return ProviderObject{QJsonDocument::fromJson(QByteArray::fromStdString(text)).object(),
                          value.toByteArray(), identity.toByteArray()};
}

} // namespace

// GetProviderSchema.Response: 1 provider. Configure.Request: 1 version, 2 configuration.
Result<QByteArray> configureRequest(const Schema &schema, const QJsonObject &arguments)
{
    const QByteArrayView provider = MessageFields(schema.types).bytes(1);
    if (provider.isEmpty())
        return listError(tr("the provider's schema is malformed"));
    std::string message;
    protozero::pbf_writer writer(message);
    writer.add_string(1, "1.14.0"); // the first Terraform that lists
    writer.add_message(2, dynamicValue(provider, arguments));
    return QByteArray::fromStdString(message);
}

Result<void> readConfigureResponse(const QByteArray &message)
{
    return checkDiagnostics(MessageFields(message).all(1));
}

// GetProviderSchema.Response: 9 list schemas by type. ListResource.Request: 1 type, 2 configuration, 3
// include the object, 4 limit.
Result<QByteArray> listRequest(const Schema &schema, const QByteArray &type)
{
    constexpr quint32 listSchemas = 9;
    for (const QByteArrayView entry : MessageFields(schema.types).all(listSchemas)) {
        const MessageFields fields(entry);
        if (fields.bytes(1) != type)
            continue;
        std::string message;
        protozero::pbf_writer writer(message);
        writer.add_string(1, type.toStdString());
        writer.add_message(2, dynamicValue(fields.bytes(2), {}));
        writer.add_bool(3, true);
        writer.add_int64(4, std::numeric_limits<qint32>::max());
        return QByteArray::fromStdString(message);
    }
    return listError(
        tr("this version of the AWS provider cannot list %1; upgrade it").arg(QString::fromUtf8(type)));
}

// ListResource.Event: 1 identity, 2 name, 3 object, 4 diagnostics.
Result<std::optional<ProviderObject>> readListEvent(const QByteArray &message)
{
    const MessageFields fields(message);
    if (const Result<void> checked = checkDiagnostics(fields.all(4)); !checked)
        return std::unexpected(checked.error());
    if (!fields.all(4).isEmpty() && fields.bytes(1).isEmpty())
        return std::nullopt;
    return objectIn(fields.bytes(3), fields.bytes(1));
}

// ReadResource.Request: 1 type, 2 state, 6 identity.
QByteArray readRequest(const QByteArray &type, const ProviderObject &listed)
{
    constexpr quint32 identityField = 6;
    std::string message;
    protozero::pbf_writer writer(message);
    writer.add_string(1, type.toStdString());
    writer.add_message(2, listed.value.toStdString());
    writer.add_message(identityField, listed.identity.toStdString());
    return QByteArray::fromStdString(message);
}

// ReadResource.Response: 1 state, 2 diagnostics.
Result<ProviderObject> readReadResponse(const QByteArray &message)
{
    const MessageFields fields(message);
    return checkDiagnostics(fields.all(2)).and_then([&fields] { return objectIn(fields.bytes(1), {}); });
}

} // namespace csis::providers
