// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/settings.h"
#include "workers/stateserver/diskstorage.h"

#include <QDateTime>
#include <QHostAddress>
#include <QTcpServer>

#include <functional>

namespace csis::stateserver {

/// One port, with TLS or without. Without TLS passwords are readable on the way, so such a port has to stay on this machine
/// or in a private network.
class Listener : public QObject
{
    Q_OBJECT
public:
    /// A full queue takes nobody in: a few stalled clients must not fill it.
    static constexpr int mostWaiting = 2048;

    /// `handshakes`: how many may be on their way at once. Errors: "listen.address", "listen.sources", "listen.plain",
    /// "listen.certificate", "listen.port".
    static Result<std::unique_ptr<Listener>> open(const statestore::ListenSettings &settings, int handshakes);
    /// What would keep it from opening, the port aside.
    static Result<void> check(const statestore::ListenSettings &settings);

    /// Fails if the certificate in the file, or every client CA, has expired or is not valid yet.
    static Result<void> checkDates(const statestore::ListenSettings &settings);

    /// Takes certificate and key from their files again; the old ones stay when those are unfit, or out of date while the old ones are not.
    Result<void> reload();
    /// Reloads if the certificate, key or client CA file has changed since the last attempt.
    Result<void> reloadIfChanged();
    /// When the certificate in use expires; invalid without TLS.
    QDateTime expiry() const { return m_expiry; }
    void close() { m_server->close(); }
    /// `https://127.0.0.1:8443`
    QString address() const;

Q_SIGNALS:
    /// A client from an allowed network, its handshake done.
    void connected(QTcpSocket *socket);
    /// `certificate` names the one that the client presented, if any.
    void rejected(const QHostAddress &peer, const QString &certificate, const QString &reason);

private:
    Listener(statestore::ListenSettings settings, int handshakes);
    bool isAllowed(const QHostAddress &peer) const;
    void take();
    bool hasAllowedIdentity(const QTcpSocket &socket) const;
    QList<FileStamp> tlsStamps() const;

    statestore::ListenSettings m_settings;
    QList<std::pair<QHostAddress, int>> m_sources;
    std::unique_ptr<QTcpServer> m_server;
    QList<FileStamp> m_loadedStamps;
    QDateTime m_expiry;
    QDateTime m_reloadAt; ///< when the certificate in the file becomes valid
};

} // namespace csis::stateserver
