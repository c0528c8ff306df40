// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

#include <optional>

namespace csis::identity {

/// A team in Okta Privileged Access, with which the instances of a group builder enroll.
struct ServerRegistry
{
    QString apiHost;
    QString team;

    /// From the settings as they are written.
    static ServerRegistry at(const QString &apiHost, const QString &team);

    /// Whether the API key may be sent there: to Okta over HTTPS, or to this computer.
    bool isTrusted() const;
    friend bool operator==(const ServerRegistry &, const ServerRegistry &) = default;
};

/// Nothing unless it is an Okta builder with `server_registry`.
std::optional<ServerRegistry> serverRegistryOf(const model::Builder &builder);
/// Whether CSIS Studio generates the builder's root module, instead of reading that of another program.
bool hasIdentityRoot(const model::Builder &builder);

struct RegisteredServer
{
    QString id;
    QString name;       ///< the canonical name, or else the host name
    QString instanceId; ///< empty if Okta does not know it
    QString address;
    QString path; ///< of its API resource, below the team's
    QStringList altNames;

    /// Whether this is the registration of that EC2 instance. A name alone could be another server's.
    bool belongsTo(const QString &instance, const QString &hostname, const QString &privateIp) const;
    bool isNamed(const QString &hostname) const { return name.compare(hostname, Qt::CaseInsensitive) == 0; }
    bool answersTo(const QString &any) const
    {
        return isNamed(any) || altNames.contains(any, Qt::CaseInsensitive);
    }
};

} // namespace csis::identity
