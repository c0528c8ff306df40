// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateserver/descriptor.h"

#include <QByteArrayList>

#include <thread>
#include <vector>

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

namespace csis::test {

/// The benchmark's baseline, with one thread per connection. A POST writes, syncs and renames a file and
/// syncs its directory. A GET reads the file. There is no authentication, validation, encryption or history.
class BareServer
{
public:
    explicit BareServer(QByteArray folder) : m_folder(std::move(folder))
    {
        sockaddr_in address{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
        auto *generic = reinterpret_cast<sockaddr *>(&address);
        socklen_t size = sizeof address;
        if (::bind(m_listener.get(), generic, size) != 0 || ::listen(m_listener.get(), 64) != 0 ||
            ::getsockname(m_listener.get(), generic, &size) != 0)
            return;
        m_port = ntohs(address.sin_port);
        m_acceptor = std::jthread([this] {
            std::vector<std::jthread> connections;
            while (Descriptor socket{::accept(m_listener.get(), nullptr, nullptr)})
                connections.emplace_back([this, socket = std::move(socket)] { serve(socket.get()); });
        });
    }
    ~BareServer() { ::shutdown(m_listener.get(), SHUT_RDWR); }

    int port() const { return m_port; }

private:
    using Descriptor = stateserver::Descriptor;

    bool store(const QByteArray &path, QByteArrayView bytes) const
    {
        const QByteArray draft = path + ".new";
        const Descriptor file(::open(draft.constData(), O_WRONLY | O_CREAT | O_TRUNC, 0600));
        const Descriptor folder(::open(m_folder.constData(), O_RDONLY));
        return ::write(file.get(), bytes.data(), size_t(bytes.size())) == bytes.size() &&
               ::fsync(file.get()) == 0 && ::rename(draft.constData(), path.constData()) == 0 &&
               ::fsync(folder.get()) == 0;
    }

    void serve(int socket) const
    {
        const int on = 1;
        ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
        std::vector<char> buffer(2 << 20);
        // The benchmark's client sends all headers in one packet.
        for (ssize_t got = 0; (got = ::recv(socket, buffer.data(), 4096, 0)) > 0;) {
            const QByteArray head(buffer.data(), QByteArrayView(buffer.data(), got).indexOf("\r\n\r\n") + 4);
            const QByteArray path =
                m_folder + '/' + head.split(' ').value(1).split('?').front().replace('/', '_');
            ssize_t replySize = 0;
            if (head.startsWith("POST")) {
                const qsizetype length =
                    head.mid(head.lastIndexOf(' ')).trimmed().toLongLong(); // the last header
                const qsizetype rest = head.size() + length - got;
                if ((rest > 0 && ::recv(socket, buffer.data() + got, size_t(rest), MSG_WAITALL) != rest) ||
                    !store(path, {buffer.data() + head.size(), length}))
                    return;
            } else {
                replySize = ::read(Descriptor(::open(path.constData(), O_RDONLY)).get(), buffer.data(),
                                   buffer.size());
            }
            if (replySize < 0)
                return;
            const QByteArray reply =
                "HTTP/1.1 200 OK\r\nContent-Length: " + QByteArray::number(replySize) + "\r\n\r\n";
            ::send(socket, reply.constData(), size_t(reply.size()), MSG_NOSIGNAL);
            ::send(socket, buffer.data(), size_t(replySize), MSG_NOSIGNAL);
        }
    }

    QByteArray m_folder;
    Descriptor m_listener{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
    int m_port = 0;
    std::jthread m_acceptor;
};

} // namespace csis::test
