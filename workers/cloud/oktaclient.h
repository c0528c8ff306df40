// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/identity/serverregistry.h"
#include "workers/net/transfer.h"

#include <QJsonArray>
#include <QProcessEnvironment>

namespace csis::cloud {

/// The servers and groups of a team in Okta Privileged Access. Every call blocks, and no error quotes a
/// secret.
class OktaClient
{
public:
    /// Signs in as the service user whose key is in OKTAPAM_KEY and OKTAPAM_SECRET.
    static Result<OktaClient> signIn(const identity::ServerRegistry &registry,
                                     const QProcessEnvironment &environment,
                                     const std::stop_token &stop = {});

    /// Those of all projects that the service user can see.
    Result<QList<identity::RegisteredServer>> servers() const;
    /// A server that is already gone is no error.
    Result<void> remove(const identity::RegisteredServer &server) const;
    Result<int> gidOf(const QString &group) const;

private:
    OktaClient(QString teamUrl, std::stop_token stop) : m_teamUrl(std::move(teamUrl)), m_stop(std::move(stop))
    {
    }

    Result<net::Response> send(const QByteArray &method, const QString &url,
                               const QByteArray &body = {}) const;
    /// The entries on all pages.
    Result<QJsonArray> list(const QString &path) const;
    Result<QStringList> childPaths(const QString &path) const;

    QString m_teamUrl;
    std::stop_token m_stop;
    QByteArray m_token;
};

} // namespace csis::cloud
