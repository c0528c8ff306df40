// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/oktaclient.h"

#include "workers/cloud/awsconnection.h"
#include "workers/cloud/say.h"
#include "workers/logging/diagnosticlog.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

QString pathSegment(const QString &text)
{
    return u'/' + QString::fromLatin1(QUrl::toPercentEncoding(text, {}, "."));
}

std::unexpected<Error> oktaError(const QString &message, int status = 0)
{
    return std::unexpected(Error{u"okta.request"_s, message, QString::number(status)});
}

// Okta names the second at which the limit ends. The bounds guard against a wrong clock.
std::chrono::seconds rateLimitPause(const net::Response &response)
{
    bool isNamed = false;
    const qint64 end = response.headers.value("x-ratelimit-retry-at").toLongLong(&isNamed);
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    return std::chrono::seconds(isNamed ? std::clamp(end, now, now + 60) - now + 1 : 5);
}

} // namespace

Result<OktaClient> OktaClient::signIn(const identity::ServerRegistry &registry,
                                      const QProcessEnvironment &environment, const std::stop_token &stop)
{
    if (!registry.isTrusted())
        return oktaError(tr("`api_host` must be an Okta address, such as https://example.pam.okta.com"));
    const QString key = environment.value(u"OKTAPAM_KEY"_s);
    const QString secret = environment.value(u"OKTAPAM_SECRET"_s);
    if (key.isEmpty() || secret.isEmpty())
        return oktaError(tr("set OKTAPAM_KEY and OKTAPAM_SECRET to the API key of an Okta service user"));
    OktaClient client(registry.apiHost + u"/v1/teams"_s + pathSegment(registry.team), stop);
    const Result<net::Response> response =
        client.send("POST", client.m_teamUrl + u"/service_token"_s,
                    QJsonDocument(QJsonObject{{u"key_id"_s, key}, {u"key_secret"_s, secret}}).toJson());
    if (!response)
        return std::unexpected(response.error());
    client.m_token = QJsonDocument::fromJson(response->body)["bearer_token"_L1].toString().toUtf8();
    if (client.m_token.isEmpty())
        return oktaError(tr("Okta's response has no token"));
    return client;
}

Result<net::Response> OktaClient::send(const QByteArray &method, const QString &url,
                                       const QByteArray &body) const
{
    net::Request request{.method = method,
                         .url = url,
                         .body = body,
                         .headers = {"Accept: application/json", "Content-Type: application/json"},
                         .timeoutMs = 30000};
    if (!m_token.isEmpty())
        request.headers.append("Authorization: Bearer " + m_token);
    Result<net::Response> response = net::transfer(request, m_stop);
    constexpr int maxAttempts = 6;
    for (int attempt = 1; response && response->status == 429 && attempt < maxAttempts; ++attempt) {
        const std::chrono::seconds pause = rateLimitPause(*response);
        qCDebug(logging::cloud, "Okta's rate limit; retrying in %d s", int(pause.count()));
        if (!waitFor(pause, m_stop))
            return failure(u"http.cancelled"_s, tr("cancelled"));
        response = net::transfer(request, m_stop);
    }
    if (!response || response->status / 100 == 2)
        return response;
    const bool isDenied = response->status == 401 || response->status == 403;
    return oktaError(tr("Okta responded to %1 with HTTP %2").arg(QUrl(url).path()).arg(response->status) +
                         (isDenied ? tr("; check the API key and the role of its service user") : QString()),
                     response->status);
}

Result<QJsonArray> OktaClient::list(const QString &path) const
{
    constexpr int maxPages = 1000;
    static const QRegularExpression nextLink(uR"(<([^>]*)>\s*;\s*rel="?next)"_s);
    QJsonArray entries;
    QString url = m_teamUrl + path;
    // The token is sent to the team's own address only.
    for (int page = 0; page < maxPages && url.startsWith(m_teamUrl + u'/'); ++page) {
        const Result<net::Response> response = send("GET", url);
        if (!response)
            return std::unexpected(response.error());
        const QJsonValue listed = QJsonDocument::fromJson(response->body)["list"_L1];
        if (!listed.isArray() && !listed.isNull())
            break;
        for (const auto &entry : listed.toArray())
            entries.append(entry);
        url = nextLink.match(QString::fromLatin1(response->headers.value("link"))).captured(1);
        if (url.isEmpty())
            return entries;
    }
    return oktaError(tr("Okta's response for %1 is not a complete list").arg(path));
}

Result<QStringList> OktaClient::childPaths(const QString &path) const
{
    return list(path).transform([&](const QJsonArray &entries) {
        QStringList paths;
        for (const auto &entry : entries)
            paths.append(path + pathSegment(entry["id"_L1].toString()));
        return paths;
    });
}

Result<QList<identity::RegisteredServer>> OktaClient::servers() const
{
    const Result<QStringList> groups = childPaths(u"/resource_groups"_s);
    if (!groups)
        return std::unexpected(groups.error());
    QStringList projects;
    for (const QString &group : *groups) {
        const Result<QStringList> own = childPaths(group + u"/projects"_s);
        if (!own)
            return std::unexpected(own.error());
        projects += *own;
    }
    if (projects.isEmpty())
        return oktaError(tr("the service user sees no project; give it a resource administrator's role"));
    QList<identity::RegisteredServer> servers;
    for (const QString &project : std::as_const(projects)) {
        const QString path = project + u"/servers"_s;
        const Result<QJsonArray> entries = list(path);
        if (!entries)
            return std::unexpected(entries.error());
        for (const auto &entry : *entries) {
            const QString id = entry["id"_L1].toString();
            const QString canonical = entry["canonical_name"_L1].toString();
            servers.append({id, canonical.isEmpty() ? entry["hostname"_L1].toString() : canonical,
                            entry["instance_details"_L1]["instance_id"_L1].toString(),
                            entry["access_address"_L1].toString(), path + pathSegment(id),
                            entry["alt_names"_L1].toVariant().toStringList()});
        }
    }
    return servers;
}

Result<void> OktaClient::remove(const identity::RegisteredServer &server) const
{
    const Result<net::Response> response = send("DELETE", m_teamUrl + server.path);
    if (response || response.error().code == "404"_L1)
        return {};
    return std::unexpected(response.error());
}

Result<int> OktaClient::gidOf(const QString &group) const
{
    const Result<QJsonArray> attributes = list(u"/groups"_s + pathSegment(group) + u"/attributes"_s);
    if (!attributes && attributes.error().code == "404"_L1)
        return oktaError(
            tr("Okta has no group '%1'. Create it there, or give the group a `gid`.").arg(group));
    if (!attributes)
        return std::unexpected(attributes.error());
    for (const auto &attribute : *attributes) {
        if (const int gid = attribute["attribute_value"_L1].toInt();
            attribute["attribute_name"_L1] == "unix_gid"_L1 && gid > 0)
            return gid;
    }
    return oktaError(
        tr("Okta's group '%1' has no unix_gid. Set it there, or give the group a `gid`.").arg(group));
}

} // namespace csis::cloud
