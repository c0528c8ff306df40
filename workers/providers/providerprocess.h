// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/command.h"
#include "workers/process/guardian.h"
#include "workers/providers/grpcconnection.h"

#include <QProcess>
#include <QTimer>

namespace csis::providers {

/// The prefix of the methods of plugin protocol 5.
inline constexpr QByteArrayView providerService = "/tfplugin5.Provider/";
inline constexpr auto reattachVariable = QLatin1StringView("TF_REATTACH_PROVIDERS");

/// A provider that is started as OpenTofu starts it, and killed with this object or with this program.
class ProviderProcess : public QObject
{
public:
    /// The provider creates its socket in `socketFolder`, which must be private.
    ProviderProcess(const process::Command &command, const QString &socketFolder);
    ~ProviderProcess() override;

    /// Waits for the provider to start. The reply is Unavailable if it does not, or if it dies.
    void call(const QByteArray &method, const QByteArray &body, GrpcConnection::Handler handler);

private:
    void readHandshake();
    void abandon();
    void killGroup();

    QString m_socketFolder;
    process::Guardian m_guardian;
    QProcess m_process;
    qint64 m_group = 0;
    QTimer m_startTimeout;
    QLocalSocket *m_socket; ///< owned by the connection
    GrpcConnection m_connection;
};

} // namespace csis::providers
