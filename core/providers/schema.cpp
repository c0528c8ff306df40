// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/providers/schema.h"

#include "core/providers/say.h"
#include "core/providers/sha256.h"

#include <QDataStream>

#include <protozero/pbf_reader.hpp>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

// The fields of GetProviderSchema.Response that matter here. All but Capabilities are maps by type name.
enum SchemaField : protozero::pbf_tag_type {
    Resources = 2,
    DataSources = 3,
    Capabilities = 6,
    EphemeralResources = 8,
    ListResources = 9,
    Actions = 11,
};

QByteArray mapKey(protozero::pbf_reader entry)
{
    if (!entry.next(1, protozero::pbf_wire_type::length_delimited))
        return {};
    const protozero::data_view key = entry.get_view();
    return {key.data(), qsizetype(key.size())};
}

// ServerCapabilities.get_provider_schema_optional
bool allowsCachedSchema(protozero::pbf_reader capabilities)
{
    return capabilities.next(2, protozero::pbf_wire_type::varint) && capabilities.get_uint64() != 0;
}

} // namespace

Result<Schema> trimSchema(const Schema &schema, const TypeNames &keep)
{
    Schema trimmed{{}, schema.identities};
    TypeNames unknown = keep;
    bool mayBeCached = false;
    try {
        protozero::pbf_reader reader(schema.types.constData(), size_t(schema.types.size()));
        for (size_t before = reader.length(); reader.next(); before = reader.length()) {
            const bool isMessage = reader.has_wire_type(protozero::pbf_wire_type::length_delimited);
            const protozero::pbf_tag_type field = isMessage ? reader.tag() : 0;
            const bool isTrimmed = field == Resources || field == DataSources || field == ListResources;
            if (isTrimmed || field == EphemeralResources || field == Actions) {
                const QByteArray name = mapKey(reader.get_message());
                unknown.remove(name);
                if (isTrimmed && !keep.contains(name))
                    continue;
            } else if (field == Capabilities) {
                mayBeCached = allowsCachedSchema(reader.get_message());
            } else {
                reader.skip();
            }
            trimmed.types +=
                QByteArrayView(schema.types).last(qsizetype(before)).chopped(qsizetype(reader.length()));
        }
    } catch (const protozero::exception &) {
        return failure(u"reuse.schema"_s, tr("the provider's schema is malformed"));
    }
    if (!mayBeCached)
        return failure(u"reuse.schema"_s,
                       tr("this version of the provider does not allow its schema to be cached"));
    // With the whole schema, OpenTofu can suggest the name that was meant.
    if (!unknown.isEmpty())
        return failure(u"reuse.schema"_s,
                       tr("the provider has no type %1").arg(QString::fromUtf8(*unknown.cbegin())));
    return trimmed;
}

bool acceptsConfiguration(const QByteArray &response)
{
    constexpr protozero::pbf_tag_type diagnostics = 2;
    try {
        return !protozero::pbf_reader(response.constData(), size_t(response.size())).next(diagnostics);
    } catch (const protozero::exception &) {
        return false;
    }
}

QByteArray encodeSchema(const Schema &schema)
{
    QByteArray payload;
    QDataStream stream(&payload, QIODeviceBase::WriteOnly);
    stream << schema.types << schema.identities.has_value() << schema.identities.value_or(QByteArray());
    return Sha256::of(payload) + payload;
}

std::optional<Schema> decodeSchema(QByteArrayView bytes)
{
    constexpr qsizetype digestSize = 32;
    if (bytes.size() < digestSize || Sha256::of(bytes.sliced(digestSize)) != bytes.first(digestSize))
        return std::nullopt;
    QDataStream stream(QByteArray::fromRawData(bytes.data() + digestSize, bytes.size() - digestSize));
    Schema schema;
    bool hasIdentities = false;
    QByteArray identities;
    stream >> schema.types >> hasIdentities >> identities;
    if (hasIdentities)
        schema.identities = identities;
    return stream.status() == QDataStream::Ok ? std::optional(schema) : std::nullopt;
}

} // namespace csis::providers
