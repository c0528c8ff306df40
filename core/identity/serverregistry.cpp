// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/identity/serverregistry.h"

#include "core/identity/identity.h"
#include "core/schema/scalars.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::identity {

ServerRegistry ServerRegistry::at(const QString &apiHost, const QString &team)
{
    QString host = apiHost.trimmed().toLower();
    if (host.endsWith(u'/'))
        host.chop(1);
    return {host, team.trimmed()};
}

bool ServerRegistry::isTrusted() const
{
    static const QRegularExpression trusted(QRegularExpression::anchoredPattern(
        uR"(https://([a-z0-9-]+\.)+(okta|oktapreview|okta-emea|scaleft)\.com|http://127\.0\.0\.1:\d+)"_s));
    return trusted.match(apiHost).hasMatch();
}

std::optional<ServerRegistry> serverRegistryOf(const model::Builder &builder)
{
    const yaml::Node declared = builder.node.find(u"server_registry");
    if (identityType(builder) != "okta"_L1 || !declared.isMapping())
        return std::nullopt;
    return ServerRegistry::at(declared.find(u"api_host").text(), declared.find(u"team").text());
}

bool hasIdentityRoot(const model::Builder &builder)
{
    return serverRegistryOf(builder) &&
           schema::booleanWord(builder.node.find(u"server_registry").find(u"identity_root").text())
               .value_or(false);
}

bool RegisteredServer::belongsTo(const QString &instance, const QString &hostname,
                                 const QString &privateIp) const
{
    if (!instanceId.isEmpty())
        return instanceId == instance;
    return !address.isEmpty() && address == privateIp && isNamed(hostname);
}

} // namespace csis::identity
