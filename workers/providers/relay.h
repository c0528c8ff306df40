// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/providers/schema.h"
#include "workers/providers/planreplies.h"
#include "workers/providers/providerprocess.h"

#include <QLocalServer>

#include <list>

namespace csis::providers {

/// Acts as the AWS provider for one OpenTofu process. It answers requests for the schema itself, and forwards
/// the other calls to a provider that it starts.
///
/// OpenTofu opens a connection where it would have started a provider. A connection that sends Configure gets
/// a process to itself, so no process is ever configured twice or called on behalf of another configuration.
class Relay : public QObject
{
    Q_OBJECT
public:
    struct Settings
    {
        QString executable;
        QString rootFolder;
        QString socketFolder;
        Schema schema;
        std::shared_ptr<PlanReplies> replies = {}; ///< null: every request is forwarded
        QString cacheFolder = {};
        QByteArray checksum = {}; ///< of the provider
        /// That of the OpenTofu process, if the provider is certain to be needed. It then starts at once.
        std::optional<QProcessEnvironment> environment = {};
    };

    explicit Relay(Settings settings);
    bool listen(const QString &socket);

Q_SIGNALS:
    void schemaRequested();
    /// Emitted before OpenTofu sees the failure.
    void failed(const QString &reason);

private:
    struct Client
    {
        explicit Client(QLocalSocket *socket) : connection(GrpcConnection::Role::Server, socket) {}
        GrpcConnection connection;
        ProviderProcess *configured = nullptr;
        QByteArray configuration; ///< a digest of its Configure request
    };

    void accept();
    bool admit(const QLocalSocket &socket);
    void answer(Client &client, int stream, const QByteArray &method, const QByteArray &body);
    void validateConfiguration(Client &client, int stream, const QByteArray &method, const QByteArray &body);
    void deliver(Client &client, int stream, const GrpcReply &reply);
    ProviderProcess &providerFor(Client &client, bool configures);

    Settings m_settings;
    qint64 m_peer = 0;
    process::Command m_providerCommand;
    QLocalServer m_server;
    std::list<Client> m_clients;
    std::list<ProviderProcess> m_providers;
    ProviderProcess *m_unconfigured = nullptr;
};

} // namespace csis::providers
