// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>
#include <QSet>

#include <optional>

namespace csis::providers {

/// Names of resource types and data sources, such as "aws_vpc".
using TypeNames = QSet<QByteArray>;

/// A provider's responses to the calls that describe it, as protocol buffers of plugin protocol 5.
struct Schema
{
    QByteArray types;                     ///< GetSchema
    std::optional<QByteArray> identities; ///< GetResourceIdentitySchemas, if the provider implements it

    friend bool operator==(const Schema &, const Schema &) = default;
};

/// Drops every resource type, data source and list resource that is not in `keep`. Error "reuse.schema" if
/// the schema is malformed or lacks one of the names, or if each provider process must be asked for it.
Result<Schema> trimSchema(const Schema &schema, const TypeNames &keep);

/// Whether a response to PrepareProviderConfig has neither an error nor a warning.
bool acceptsConfiguration(const QByteArray &response);

/// The contents of a cache file, which carry their own checksum.
QByteArray encodeSchema(const Schema &schema);
/// Nothing if the bytes are damaged.
std::optional<Schema> decodeSchema(QByteArrayView bytes);

} // namespace csis::providers
