// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/relay.h"

#include "workers/files/largefile.h"
#include "workers/providers/cachefile.h"

#include <QCryptographicHash>
#include <QFileInfo>

#include <utility>

#include <sys/socket.h>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

qint64 peerOf(const QLocalSocket &socket)
{
    ucred peer = {};
    socklen_t size = sizeof peer;
    return ::getsockopt(int(socket.socketDescriptor()), SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 ? peer.pid
                                                                                                    : 0;
}

QProcessEnvironment environmentOf(qint64 pid)
{
    QProcessEnvironment environment;
    const QByteArray entries = files::readLargeFile(u"/proc/%1/environ"_s.arg(pid)).value_or(QByteArray());
    for (const QString &entry : process::namesIn(entries)) {
        if (const qsizetype equals = entry.indexOf(u'='); equals > 0)
            environment.insert(entry.first(equals), entry.sliced(equals + 1));
    }
    return environment;
}

GrpcReply replyWith(const QByteArray &message)
{
    return {GrpcReply::Ok, {}, grpcBody(message)};
}

} // namespace

Relay::Relay(Settings settings) : m_settings(std::move(settings))
{
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    connect(&m_server, &QLocalServer::newConnection, this, &Relay::accept);
    if (m_settings.environment)
        m_unconfigured = &m_providers.emplace_back(
            process::Command{m_settings.executable, {}, m_settings.rootFolder, *m_settings.environment},
            m_settings.socketFolder);
}

bool Relay::listen(const QString &socket)
{
    return m_server.listen(socket);
}

void Relay::accept()
{
    while (QLocalSocket *socket = m_server.nextPendingConnection()) {
        if (!admit(*socket)) {
            Q_EMIT failed(tr("a process other than the expected OpenTofu command connected to the relay"));
            delete socket;
            continue;
        }
        Client &client = m_clients.emplace_back(socket);
        connect(&client.connection, &GrpcConnection::requested, this,
                std::bind_front(&Relay::answer, this, std::ref(client)));
        connect(&client.connection, &GrpcConnection::broken, this,
                [this] { Q_EMIT failed(tr("the connection to the relay failed")); });
    }
}

// The provider inherits from the OpenTofu process itself, as in an ordinary start. Its environment can differ
// from the command's, because a version manager may have added to it.
bool Relay::admit(const QLocalSocket &socket)
{
    const qint64 peer = peerOf(socket);
    if (m_peer != 0)
        return peer == m_peer;
    const QString folder = QFileInfo(u"/proc/%1/cwd"_s.arg(peer)).canonicalFilePath();
    m_providerCommand = {m_settings.executable, {}, folder, environmentOf(peer)};
    if (folder != QFileInfo(m_settings.rootFolder).canonicalFilePath() ||
        m_providerCommand.environment.isEmpty())
        return false;
    if (m_settings.environment != m_providerCommand.environment) {
        m_unconfigured = nullptr;
        m_providers.clear();
    }
    m_peer = peer;
    return true;
}

void Relay::answer(Client &client, int stream, const QByteArray &method, const QByteArray &body)
{
    const GrpcReply unimplemented{GrpcReply::Unimplemented, {}, {}};
    // The other services forward the plugin's output and shut it down. OpenTofu does without them.
    if (!method.startsWith(providerService))
        return client.connection.reply(stream, unimplemented);
    const QByteArray name = method.sliced(providerService.size());
    if (name == "GetSchema") {
        Q_EMIT schemaRequested();
        return client.connection.reply(stream, replyWith(m_settings.schema.types));
    }
    if (name == "GetResourceIdentitySchemas")
        return client.connection.reply(
            stream, m_settings.schema.identities.transform(replyWith).value_or(unimplemented));
    if (name == "Stop" && !client.configured && !m_unconfigured)
        return client.connection.reply(stream, replyWith({}));
    if (name == "PrepareProviderConfig")
        return validateConfiguration(client, stream, method, body);
    if (name == "Configure")
        client.configuration = QCryptographicHash::hash(body, QCryptographicHash::Sha256).toHex();
    PlanReplies *replies = PlanReplies::isRepeatable(name) ? m_settings.replies.get() : nullptr;
    const QByteArray request =
        replies ? QByteArray(client.configuration + ' ' + name + ' ' + body) : QByteArray();
    if (const std::optional<GrpcReply> reply = replies ? replies->take(request) : std::nullopt)
        return client.connection.reply(stream, *reply);
    providerFor(client, name == "Configure")
        .call(method, body, [this, &client, stream, replies, request](const GrpcReply &reply) {
            if (replies)
                replies->add(request, reply);
            deliver(client, stream, reply);
        });
}

// The provider checks its own whole schema in this call, which takes over a second. OpenTofu reads only the
// diagnostics of the reply, so the cache needs no part of the configuration.
void Relay::validateConfiguration(Client &client, int stream, const QByteArray &method,
                                  const QByteArray &body)
{
    const CacheFile accepted(m_settings.cacheFolder, u"accepted"_s, m_settings.checksum + body);
    if (accepted.read() == "accepted\n")
        return client.connection.reply(stream, replyWith({}));
    providerFor(client, false).call(method, body, [this, &client, stream, accepted](const GrpcReply &reply) {
        if (reply.status == GrpcReply::Ok &&
            grpcMessage(reply.body).transform(acceptsConfiguration).value_or(false))
            accepted.write("accepted\n");
        deliver(client, stream, reply);
    });
}

void Relay::deliver(Client &client, int stream, const GrpcReply &reply)
{
    if (reply.status == GrpcReply::Unavailable)
        Q_EMIT failed(tr("the provider stopped responding"));
    client.connection.reply(stream, reply);
}

ProviderProcess &Relay::providerFor(Client &client, bool configures)
{
    if (client.configured && !configures)
        return *client.configured;
    if (!m_unconfigured)
        m_unconfigured = &m_providers.emplace_back(m_providerCommand, m_settings.socketFolder);
    if (!configures)
        return *m_unconfigured;
    client.configured = std::exchange(m_unconfigured, nullptr);
    return *client.configured;
}

} // namespace csis::providers
