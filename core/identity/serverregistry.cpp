// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/identity/serverregistry.h"

#include "core/identity/identity.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::identity {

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
    QString host = declared.find(u"api_host").text().trimmed().toLower();
    if (host.endsWith(u'/'))
        host.chop(1);
    return ServerRegistry{host, declared.find(u"team").text().trimmed()};
}

bool RegisteredServer::belongsTo(const QString &instance, const QString &hostname,
                                 const QString &privateIp) const
{
    if (!instanceId.isEmpty())
        return instanceId == instance;
    return !address.isEmpty() && address == privateIp && isNamed(hostname);
}

} // namespace csis::identity
