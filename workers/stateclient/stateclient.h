// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/catalog.h"
#include "core/statestore/serverlogin.h"
#include "core/statestore/statediff.h"
#include "workers/net/transfer.h"

#include <QCoreApplication>

namespace csis::stateclient {

/// A blocking client of csis-state-server. What the login leaves empty comes from the TF_HTTP_* variables
/// that OpenTofu reads.
class StateClient
{
    Q_DECLARE_TR_FUNCTIONS(StateClient)

public:
    explicit StateClient(statestore::ServerLogin login, std::stop_token stop = {});

    Result<QList<statestore::StateSummary>> states() const;
    Result<QList<statestore::VersionSummary>> versions(const QString &path) const;
    Result<QList<statestore::StateChange>> diff(const QString &path, const QString &from,
                                                const QString &to) const;
    /// Fails unless the newest version still has the timestamp `latestAt`.
    Result<statestore::VersionSummary> rollback(const QString &path, const QString &version,
                                                const QString &latestAt) const;
    Result<statestore::LockSummary> unlock(const QString &path, const QString &lockId) const;

    /// Sends an authenticated request. A status other than 200 is the error "http.<status>".
    /// Wide numbers are tagged in both objects, as readExactJson() does.
    Result<QJsonObject> send(const QByteArray &method, const QString &url,
                             const QJsonObject &body = {}) const;

private:
    Result<QJsonValue> call(const QByteArray &method, const QString &target, QStringView field) const;
    static QString describe(const net::Response &response);

    statestore::ServerLogin m_login;
    std::stop_token m_stop;
};

} // namespace csis::stateclient
