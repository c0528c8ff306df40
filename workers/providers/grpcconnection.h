// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLocalSocket>

#include <functional>
#include <map>
#include <memory>

struct nghttp2_session;

namespace csis::providers {

/// The response to a gRPC call.
struct GrpcReply
{
    enum Status { Ok = 0, Unimplemented = 12, Unavailable = 14 };

    int status = Unavailable;
    QByteArray statusText;
    QByteArray body; ///< messages with their length prefixes
};

/// The body that carries one uncompressed message.
QByteArray grpcBody(const QByteArray &message);
/// The message in such a body; nothing for any other body.
std::optional<QByteArray> grpcMessage(const QByteArray &body);

/// One end of a gRPC connection on a Unix socket. It buffers each request and response whole and does not
/// decode them. Handlers and slots may use the connection, but must not delete it.
class GrpcConnection : public QObject
{
    Q_OBJECT
public:
    enum class Role { Client, Server };
    using Handler = std::function<void(const GrpcReply &)>;

    /// Takes ownership of the socket. A client may make calls before its socket is connected.
    GrpcConnection(Role role, QLocalSocket *socket);
    ~GrpcConnection() override;

    /// For a client. The handler is called once, with Unavailable if the connection is lost.
    void call(const QByteArray &method, const QByteArray &body, Handler handler);
    /// For a server. Does nothing if the client has canceled the call.
    void reply(int stream, const GrpcReply &reply);
    /// Closes the socket, and fails all unanswered and later calls.
    void close();

Q_SIGNALS:
    void requested(int stream, const QByteArray &method, const QByteArray &body);
    /// The peer violated the protocol, so the connection is about to be closed.
    void broken();

private:
    struct Callbacks;
    struct Stream
    {
        QByteArray method;
        GrpcReply reply; ///< received by a client, sent by a server
        QByteArray request;
        qsizetype sent = 0;
        Handler handler;
    };

    void receive();
    void flush();

    Role m_role;
    std::unique_ptr<QLocalSocket> m_socket;
    std::map<int, Stream> m_streams;
    QList<std::function<void()>> m_ready; ///< deferred, because nghttp2 must not be called from its callbacks
    std::unique_ptr<nghttp2_session, void (*)(nghttp2_session *)> m_session; ///< null once closed
};

} // namespace csis::providers
