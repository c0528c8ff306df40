// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/providers/listprotocol.h"
#include "workers/providers/providerclient.h"
#include "workers/providers/socketfolder.h"

#include <QJsonArray>

namespace csis::providers {

/// Lists resources through the AWS provider's list protocol. The provider starts with the first listing.
/// Use it from one thread at a time.
class ProviderLister
{
public:
    /// `rootFolder` is an initialized root module, and `arguments` configure its provider.
    ProviderLister(QString rootFolder, QProcessEnvironment environment, QJsonObject arguments);

    /// The attributes of every resource of a type. A listing may leave out tags, so a resource that is listed
    /// without any is read again. Errors: "provider.list", "http.cancelled", those of verifyPackage.
    Result<QJsonArray> list(const QByteArray &type, const std::stop_token &stop);

private:
    Result<void> start(const std::stop_token &stop);
    /// The messages of the response.
    Result<QByteArrayList> call(const char *method, const QByteArray &message, const std::stop_token &stop);
    Result<ProviderObject> withTags(const QByteArray &type, const ProviderObject &listed,
                                    const std::stop_token &stop);

    process::Command m_command;
    QJsonObject m_arguments;
    std::optional<Result<void>> m_started;
    std::optional<SocketFolder> m_sockets;
    Schema m_schema;
    std::optional<ProviderClient> m_provider;
};

} // namespace csis::providers
