// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/grpcconnection.h"

#include <QtEndian>

#include <nghttp2/nghttp2.h>

#include <array>
#include <cstring>
#include <utility>

namespace csis::providers {
namespace {

constexpr qsizetype prefixSize = 5; // a compression flag and the length

// nghttp2 copies both strings when the header is submitted.
nghttp2_nv header(QByteArrayView name, QByteArrayView value)
{
    const auto bytes = [](QByteArrayView text) {
        return reinterpret_cast<uint8_t *>(const_cast<char *>(text.data()));
    };
    return {bytes(name), bytes(value), size_t(name.size()), size_t(value.size()), NGHTTP2_NV_FLAG_NONE};
}

} // namespace

QByteArray grpcBody(const QByteArray &message)
{
    QByteArray prefix(prefixSize, '\0');
    qToBigEndian(quint32(message.size()), prefix.data() + 1);
    return prefix + message;
}

std::optional<QByteArray> grpcMessage(const QByteArray &body)
{
    if (body.size() < prefixSize || body[0] != 0 ||
        qFromBigEndian<quint32>(body.data() + 1) != body.size() - prefixSize)
        return std::nullopt;
    return body.sliced(prefixSize);
}

struct GrpcConnection::Callbacks
{
    static GrpcConnection &self(void *user) { return *static_cast<GrpcConnection *>(user); }

    static int onHeader(nghttp2_session *, const nghttp2_frame *frame, const uint8_t *nameData,
                        size_t nameSize, const uint8_t *valueData, size_t valueSize, uint8_t, void *user)
    {
        Stream &stream = self(user).m_streams[frame->hd.stream_id];
        const QByteArrayView name(nameData, qsizetype(nameSize));
        const QByteArrayView value(valueData, qsizetype(valueSize));
        if (name == ":path")
            stream.method = value.toByteArray();
        else if (name == "grpc-status")
            stream.reply.status = value.toInt();
        else if (name == "grpc-message")
            stream.reply.statusText = value.toByteArray();
        return 0;
    }

    static int onData(nghttp2_session *, uint8_t, int32_t id, const uint8_t *data, size_t size, void *user)
    {
        Stream &stream = self(user).m_streams[id];
        (self(user).m_role == Role::Server ? stream.request : stream.reply.body) +=
            QByteArrayView(data, qsizetype(size));
        return 0;
    }

    static int onFrame(nghttp2_session *, const nghttp2_frame *frame, void *user)
    {
        GrpcConnection &connection = self(user);
        const bool isPart = frame->hd.type == NGHTTP2_DATA || frame->hd.type == NGHTTP2_HEADERS;
        if (connection.m_role == Role::Server && isPart && (frame->hd.flags & NGHTTP2_FLAG_END_STREAM) != 0) {
            const int id = frame->hd.stream_id;
            connection.m_ready.append([&connection, id, stream = connection.m_streams[id]] {
                Q_EMIT connection.requested(id, stream.method, stream.request);
            });
        }
        return 0;
    }

    static int onClose(nghttp2_session *, int32_t id, uint32_t, void *user)
    {
        if (const auto node = self(user).m_streams.extract(id); node && node.mapped().handler)
            self(user).m_ready.append([stream = node.mapped()] { stream.handler(stream.reply); });
        return 0;
    }

    static nghttp2_ssize readBody(nghttp2_session *session, int32_t id, uint8_t *buffer, size_t capacity,
                                  uint32_t *flags, nghttp2_data_source *, void *user)
    {
        const bool isServer = self(user).m_role == Role::Server;
        Stream &stream = self(user).m_streams[id];
        const QByteArray &body = isServer ? stream.reply.body : stream.request;
        const qsizetype size = std::min(qsizetype(capacity), body.size() - stream.sent);
        std::memcpy(buffer, body.constData() + stream.sent, size_t(size));
        stream.sent += size;
        if (stream.sent < body.size())
            return size;
        *flags |= NGHTTP2_DATA_FLAG_EOF;
        if (!isServer)
            return size;
        *flags |= NGHTTP2_DATA_FLAG_NO_END_STREAM;
        const QByteArray status = QByteArray::number(stream.reply.status);
        const std::array trailers{header("grpc-status", status),
                                  header("grpc-message", stream.reply.statusText.constData())};
        if (nghttp2_submit_trailer(session, id, trailers.data(), trailers.size()) != 0)
            return NGHTTP2_ERR_CALLBACK_FAILURE;
        return size;
    }

    static nghttp2_session *newSession(GrpcConnection *connection)
    {
        nghttp2_session_callbacks *callbacks = nullptr;
        if (nghttp2_session_callbacks_new(&callbacks) != 0)
            return nullptr;
        nghttp2_session_callbacks_set_on_header_callback(callbacks, onHeader);
        nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, onData);
        nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, onFrame);
        nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, onClose);
        const auto create =
            connection->m_role == Role::Server ? nghttp2_session_server_new : nghttp2_session_client_new;
        nghttp2_session *session = nullptr;
        const int result = create(&session, callbacks, connection);
        nghttp2_session_callbacks_del(callbacks);
        return result == 0 ? session : nullptr;
    }
};

GrpcConnection::GrpcConnection(Role role, QLocalSocket *socket)
    : m_role(role), m_socket(socket), m_session(Callbacks::newSession(this), nghttp2_session_del)
{
    socket->setParent(nullptr);
    if (!m_session) {
        close();
        return;
    }
    // Bodies are buffered whole, so small windows would only add round trips.
    constexpr int32_t window = 1 << 26;
    const nghttp2_settings_entry setting{NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, window};
    nghttp2_submit_settings(m_session.get(), NGHTTP2_FLAG_NONE, &setting, 1);
    nghttp2_session_set_local_window_size(m_session.get(), NGHTTP2_FLAG_NONE, 0, window);
    connect(socket, &QLocalSocket::connected, this, &GrpcConnection::flush);
    connect(socket, &QLocalSocket::readyRead, this, &GrpcConnection::receive);
    connect(socket, &QLocalSocket::disconnected, this, &GrpcConnection::close);
    connect(socket, &QLocalSocket::errorOccurred, this, &GrpcConnection::close, Qt::QueuedConnection);
}

GrpcConnection::~GrpcConnection()
{
    m_socket->disconnect(this);
}

void GrpcConnection::call(const QByteArray &method, const QByteArray &body, Handler handler)
{
    const std::array headers{header(":method", "POST"),
                             header(":scheme", "http"),
                             header(":path", method),
                             header(":authority", "localhost"),
                             header("content-type", "application/grpc"),
                             header("te", "trailers")};
    const nghttp2_data_provider2 source{{}, Callbacks::readBody};
    const int id = m_session ? nghttp2_submit_request2(m_session.get(), nullptr, headers.data(),
                                                       headers.size(), &source, nullptr)
                             : -1;
    if (id < 0)
        return handler({});
    m_streams[id] = {.request = body, .handler = std::move(handler)};
    flush();
}

void GrpcConnection::reply(int stream, const GrpcReply &reply)
{
    if (!m_session || !m_streams.contains(stream))
        return;
    m_streams[stream].reply = reply;
    const std::array headers{header(":status", "200"), header("content-type", "application/grpc")};
    const nghttp2_data_provider2 source{{}, Callbacks::readBody};
    if (nghttp2_submit_response2(m_session.get(), stream, headers.data(), headers.size(), &source) != 0)
        nghttp2_submit_rst_stream(m_session.get(), NGHTTP2_FLAG_NONE, stream, NGHTTP2_INTERNAL_ERROR);
    flush();
}

void GrpcConnection::close()
{
    m_session.reset();
    m_socket->disconnect(this);
    m_socket->abort();
    for (const auto &[id, stream] : std::exchange(m_streams, {})) {
        if (stream.handler)
            stream.handler({});
    }
}

void GrpcConnection::receive()
{
    const QByteArray bytes = m_socket->readAll();
    const auto *data = reinterpret_cast<const uint8_t *>(bytes.constData());
    if (nghttp2_session_mem_recv2(m_session.get(), data, size_t(bytes.size())) < 0) {
        Q_EMIT broken();
        close();
    }
    flush();
}

void GrpcConnection::flush()
{
    while (m_session && m_socket->state() == QLocalSocket::ConnectedState) {
        const uint8_t *data = nullptr;
        const nghttp2_ssize size = nghttp2_session_mem_send2(m_session.get(), &data);
        if (size == 0)
            break;
        if (size > 0) {
            m_socket->write(reinterpret_cast<const char *>(data), size);
        } else {
            Q_EMIT broken();
            close();
        }
    }
    while (!m_ready.isEmpty())
        m_ready.takeFirst()();
}

} // namespace csis::providers
