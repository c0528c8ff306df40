// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/providers/schema.h"

#include <QJsonObject>

// The messages of plugin protocol 5 that listing needs. All errors have the ID "provider.list".
namespace csis::providers {

/// A resource as the provider returned it.
struct ProviderObject
{
    QJsonObject attributes; ///< empty if it does not exist
    QByteArray value;       ///< the same as a DynamicValue message
    QByteArray identity;    ///< a ResourceIdentityData message
};

/// Arguments and blocks that `arguments` lacks are left unset.
Result<QByteArray> configureRequest(const Schema &schema, const QJsonObject &arguments);
Result<void> readConfigureResponse(const QByteArray &message);

/// Asks for all resources of a type, with their attributes. Fails if the provider cannot list the type.
Result<QByteArray> listRequest(const Schema &schema, const QByteArray &type);
/// Nothing for an event that only carries a warning.
Result<std::optional<ProviderObject>> readListEvent(const QByteArray &message);

QByteArray readRequest(const QByteArray &type, const ProviderObject &listed);
Result<ProviderObject> readReadResponse(const QByteArray &message);

} // namespace csis::providers
