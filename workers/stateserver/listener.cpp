// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/listener.h"

#include "core/secrets/secretbytes.h"
#include "workers/stateserver/spiffe.h"

#include <QFile>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslKey>
#include <QSslSocket>
#include <QTcpSocket>
#include <QTimer>

#include <algorithm>

#include <openssl/err.h>
#include <openssl/x509.h>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

constexpr int handshakeMs = 5000;
constexpr int backlog = 1024;
constexpr int resumeMs = 200;

using Networks = QList<std::pair<QHostAddress, int>>;

Result<Networks> networksOf(const QStringList &texts)
{
    Networks networks;
    for (const QString &text : texts) {
        const auto network = QHostAddress::parseSubnet(text);
        if (network.second < 0)
            return failure(u"listen.sources"_s, u"listen: '%1' is not a network such as 10.0.0.0/8"_s.arg(text));
        networks.append(network);
    }
    return networks;
}

bool isInside(const QHostAddress &address)
{
    return address.isLoopback() || address.isPrivateUse() || address.isLinkLocal();
}

std::unexpected<Error> unfit(const QString &file, const QString &why)
{
    return failure(u"listen.certificate"_s, u"listen: %1 %2"_s.arg(file, why));
}

Result<QSslKey> readKey(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return unfit(path, u"cannot be read: "_s + file.errorString());
    const QByteArray text = file.readAll();
    for (const QSsl::KeyAlgorithm algorithm : {QSsl::Rsa, QSsl::Ec}) {
        if (QSslKey key(text, algorithm); !key.isNull())
            return key;
    }
    return unfit(path, u"contains no private key (RSA or EC, PEM, without a passphrase)"_s);
}

// Without this a renewal of only one of them would be noticed by clients first.
bool belongTogether(const QSslCertificate &certificate, const QSslKey &key)
{
    const QByteArray first = certificate.toDer();
    QByteArray second = key.toDer();
    auto at = reinterpret_cast<const unsigned char *>(first.constData());
    const std::unique_ptr<X509, decltype(&X509_free)> its(d2i_X509(nullptr, &at, long(first.size())), &X509_free);
    at = reinterpret_cast<const unsigned char *>(second.constData());
    const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> ours(d2i_AutoPrivateKey(nullptr, &at, long(second.size())), &EVP_PKEY_free);
    const bool fits = its && ours && X509_check_private_key(its.get(), ours.get()) == 1;
    secrets::wipe(second);
    ERR_clear_error(); // connections of this thread would take it for theirs
    return fits;
}

Result<QSslConfiguration> tlsOf(const statestore::ListenSettings &settings)
{
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    const QList<QSslCertificate> chain = QSslCertificate::fromPath(settings.certificate);
    if (chain.isEmpty())
        return unfit(settings.certificate, u"contains no certificate (PEM)"_s);
    const Result<QSslKey> key = readKey(settings.key);
    if (!key)
        return std::unexpected(key.error());
    if (!belongTogether(chain.front(), *key))
        return unfit(settings.key, u"does not match the first certificate in %1"_s.arg(settings.certificate));
    tls.setLocalCertificateChain(chain);
    tls.setPrivateKey(*key);
    tls.setProtocol(QSsl::TlsV1_2OrLater);
    tls.setAllowedNextProtocols({"http/1.1"});
    tls.setPeerVerifyMode(QSslSocket::VerifyNone);
    if (!settings.clientCa.isEmpty()) {
        const QList<QSslCertificate> authorities = QSslCertificate::fromPath(settings.clientCa);
        if (authorities.isEmpty())
            return unfit(settings.clientCa, u"contains no certificate (PEM)"_s);
        tls.setCaCertificates(authorities);
        tls.setPeerVerifyMode(QSslSocket::VerifyPeer);
    }
    return tls;
}

Result<void> checkDatesOf(const QSslCertificate &certificate, const QString &file)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    if (certificate.expiryDate() < now)
        return unfit(file, u"expired at %1; renew it"_s.arg(certificate.expiryDate().toString(Qt::ISODate)));
    if (certificate.effectiveDate() > now)
        return unfit(file, u"is not valid before %1; check the clock"_s.arg(certificate.effectiveDate().toString(Qt::ISODate)));
    return {};
}

QString certificateName(const QSslCertificate &certificate)
{
    if (certificate.isNull())
        return {};
    return u"%1, issued by %2, SHA-256 %3"_s.arg(certificate.subjectDisplayName(), certificate.issuerDisplayName(),
                                                 QString::fromLatin1(certificate.digest(QCryptographicHash::Sha256).toHex()));
}

const QString foreignSource = u"the address is not in listen.sources"_s;

// The sockets that a service manager holds open for us (LISTEN_FDS of systemd): clients wait in them while we restart.
int inheritedSocket(const QHostAddress &address, quint16 port)
{
    constexpr int firstGiven = 3;
    if (qEnvironmentVariableIntValue("LISTEN_PID") != int(::getpid()))
        return -1;
    for (int handle = firstGiven; handle < firstGiven + qEnvironmentVariableIntValue("LISTEN_FDS"); ++handle) {
        sockaddr_storage name = {};
        socklen_t size = sizeof name;
        if (::getsockname(handle, reinterpret_cast<sockaddr *>(&name), &size) != 0)
            continue;
        const quint16 itsPort = name.ss_family == AF_INET6 ? reinterpret_cast<const sockaddr_in6 &>(name).sin6_port : reinterpret_cast<const sockaddr_in &>(name).sin_port;
        if (QHostAddress(reinterpret_cast<const sockaddr *>(&name)) == address && ntohs(itsPort) == port)
            return handle;
    }
    return -1;
}

} // namespace

/// Gives out connections whose handshake is done. Qt's own QSslServer (6.8) crashes where clients that stalled in theirs go
/// away just when their time is up.
class TlsServer : public QTcpServer
{
public:
    TlsServer(int handshakes, std::function<bool(const QHostAddress &)> isAllowed, Listener &listener)
        : m_most(handshakes), m_isAllowed(std::move(isAllowed)), m_listener(listener)
    {
    }
    ~TlsServer() override
    {
        close();
        // What is still in its handshake would tell a server that is half gone.
        for (QSslSocket *socket : findChildren<QSslSocket *>(Qt::FindDirectChildrenOnly)) {
            socket->blockSignals(true);
            delete socket;
        }
    }
    void setTls(const QSslConfiguration &tls) { m_tls = tls; }

protected:
    void incomingConnection(qintptr handle) override
    {
        auto *socket = new QSslSocket(this);
        const bool isTaken = socket->setSocketDescriptor(handle);
        if (!isTaken)
            ::close(int(handle));
        const QHostAddress peer = socket->peerAddress();
        if (!isTaken || m_shaking >= m_most || !m_isAllowed(peer)) {
            if (isTaken)
                Q_EMIT m_listener.rejected(peer, {}, m_isAllowed(peer) ? u"too many pending TLS handshakes"_s : foreignSource);
            delete socket; // closes what it took
            return;
        }
        socket->setSslConfiguration(m_tls);
        // The timer stands for the handshake: with it goes all that is said of the socket meanwhile.
        auto *handshake = new QTimer(socket);
        ++m_shaking;
        const auto over = [this, socket, handshake] {
            disconnect(socket, nullptr, handshake, nullptr);
            handshake->stop();
            handshake->deleteLater();
            --m_shaking;
        };
        const auto drop = [over, socket] {
            over();
            socket->abort();
            socket->deleteLater();
        };
        connect(socket, &QSslSocket::encrypted, handshake, [this, over, socket] {
            over();
            addPendingConnection(socket);
        });
        // Qt forgets the certificate before it reports that the handshake failed.
        const auto presented = std::make_shared<QString>();
        connect(socket, &QSslSocket::sslErrors, handshake, [presented, socket](const QList<QSslError> &errors) {
            *presented = certificateName(socket->peerCertificate().isNull() ? errors.value(0).certificate() : socket->peerCertificate());
        });
        connect(socket, &QSslSocket::errorOccurred, handshake, [this, presented, peer, socket](QAbstractSocket::SocketError error) {
            if (error != QAbstractSocket::RemoteHostClosedError) // as a load balancer's check does
                Q_EMIT m_listener.rejected(peer, *presented, u"the TLS handshake failed: "_s + socket->errorString());
        });
        connect(socket, &QSslSocket::disconnected, handshake, drop);
        connect(handshake, &QTimer::timeout, socket, drop);
        handshake->setSingleShot(true);
        handshake->start(handshakeMs);
        socket->startServerEncryption();
    }

private:
    QSslConfiguration m_tls;
    int m_most;
    std::function<bool(const QHostAddress &)> m_isAllowed;
    Listener &m_listener;
    int m_shaking = 0;
};

Listener::Listener(statestore::ListenSettings settings, int handshakes) : m_settings(std::move(settings))
{
    if (m_settings.isPlain()) {
        m_server = std::make_unique<QTcpServer>();
    } else {
        m_server = std::make_unique<TlsServer>(handshakes, [this](const QHostAddress &peer) { return isAllowed(peer); }, *this);
    }
    m_server->setMaxPendingConnections(mostWaiting);
    m_server->setListenBacklogSize(backlog);
    connect(m_server.get(), &QTcpServer::pendingConnectionAvailable, this, &Listener::take);
    // Where a connection cannot be taken, as without a free file, Qt takes no other either until it is told to.
    connect(m_server.get(), &QTcpServer::acceptError, this, [this] {
        QTimer::singleShot(resumeMs, this, [this] {
            if (m_server->isListening())
                m_server->resumeAccepting();
        });
    });
}

Result<void> Listener::check(const statestore::ListenSettings &settings)
{
    const QHostAddress address(settings.address);
    if (address.isNull())
        return failure(u"listen.address"_s, u"listen: '%1' is not an IP address"_s.arg(settings.address));
    const Result<Networks> sources = networksOf(settings.sources);
    if (!sources)
        return std::unexpected(sources.error());
    const bool hasInsideSources = !sources->isEmpty() && std::ranges::all_of(*sources, isInside, &std::pair<QHostAddress, int>::first);
    if (settings.isPlain() && !isInside(address) && !hasInsideSources)
        return failure(u"listen.plain"_s, u"listen: plain HTTP on %1 would expose passwords; add a certificate, or limit sources to private networks"_s.arg(settings.address));
    if (settings.isPlain())
        return {};
    const auto tls = tlsOf(settings);
    return tls ? Result<void>() : std::unexpected(tls.error());
}

Result<void> Listener::checkDates(const statestore::ListenSettings &settings)
{
    if (settings.isPlain())
        return {};
    return tlsOf(settings).and_then([&](const QSslConfiguration &tls) {
        const QList<QSslCertificate> authorities = tls.caCertificates();
        const auto isCurrent = [](const QSslCertificate &one) { return checkDatesOf(one, {}).has_value(); };
        if (!settings.clientCa.isEmpty() && std::ranges::none_of(authorities, isCurrent))
            return checkDatesOf(authorities.front(), settings.clientCa);
        return checkDatesOf(tls.localCertificate(), settings.certificate);
    });
}

Result<std::unique_ptr<Listener>> Listener::open(const statestore::ListenSettings &settings, int handshakes)
{
    if (const auto fit = check(settings); !fit)
        return std::unexpected(fit.error());
    std::unique_ptr<Listener> listener(new Listener(settings, handshakes));
    listener->m_sources = *networksOf(settings.sources);
    if (const auto loaded = listener->reload(); !loaded)
        return std::unexpected(loaded.error());
    const int given = inheritedSocket(QHostAddress(settings.address), settings.port);
    if (given >= 0 ? !listener->m_server->setSocketDescriptor(given) : !listener->m_server->listen(QHostAddress(settings.address), settings.port))
        return failure(u"listen.port"_s, u"listen: %1 port %2: %3"_s.arg(settings.address).arg(settings.port).arg(listener->m_server->errorString()));
    return listener;
}

Result<void> Listener::reload()
{
    if (m_settings.isPlain())
        return {};
    m_loadedStamps = tlsStamps();
    m_reloadAt = {};
    const auto tls = tlsOf(m_settings);
    if (!tls)
        return std::unexpected(tls.error());
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QSslCertificate certificate = tls->localCertificate();
    if (const auto current = checkDatesOf(certificate, m_settings.certificate); !current && m_expiry.isValid() && m_expiry > now) {
        m_reloadAt = certificate.effectiveDate() > now ? certificate.effectiveDate() : QDateTime();
        return failure(current.error().id, current.error().message + u". The previous certificate stays in use."_s);
    }
    m_expiry = certificate.expiryDate();
    static_cast<TlsServer *>(m_server.get())->setTls(*tls);
    return {};
}

QList<FileStamp> Listener::tlsStamps() const
{
    return {stampOfFile(m_settings.certificate), stampOfFile(m_settings.key), stampOfFile(m_settings.clientCa)};
}

Result<void> Listener::reloadIfChanged()
{
    const bool isDue = m_reloadAt.isValid() && m_reloadAt <= QDateTime::currentDateTimeUtc();
    return m_settings.isPlain() || (tlsStamps() == m_loadedStamps && !isDue) ? Result<void>() : reload();
}

bool Listener::hasAllowedIdentity(const QTcpSocket &socket) const
{
    const auto *secure = qobject_cast<const QSslSocket *>(&socket);
    return m_settings.clientSpiffeIds.isEmpty() || (secure && hasAllowedSpiffeId(secure->peerCertificate(), m_settings.clientSpiffeIds));
}

QString Listener::address() const
{
    const QHostAddress address = m_server->serverAddress();
    const QString host = address.protocol() == QAbstractSocket::IPv6Protocol ? u'[' + address.toString() + u']' : address.toString();
    return u"%1://%2:%3"_s.arg(m_settings.isPlain() ? u"http"_s : u"https"_s, host).arg(m_server->serverPort());
}

bool Listener::isAllowed(const QHostAddress &peer) const
{
    bool isMapped = false;
    const quint32 four = peer.toIPv4Address(&isMapped);
    const QHostAddress address = isMapped ? QHostAddress(four) : peer;
    return m_sources.isEmpty() || std::ranges::any_of(m_sources, [&address](const auto &network) { return address.isInSubnet(network); });
}

void Listener::take()
{
    while (QTcpSocket *socket = m_server->nextPendingConnection()) {
        if (isAllowed(socket->peerAddress()) && hasAllowedIdentity(*socket)) {
            Q_EMIT connected(socket);
        } else {
            const auto *secure = qobject_cast<const QSslSocket *>(socket);
            Q_EMIT rejected(socket->peerAddress(), secure ? certificateName(secure->peerCertificate()) : QString(),
                            isAllowed(socket->peerAddress()) ? u"the certificate has no ID in listen.client_spiffe_ids"_s : foreignSource);
            socket->abort();
            socket->deleteLater();
        }
    }
}

} // namespace csis::stateserver
