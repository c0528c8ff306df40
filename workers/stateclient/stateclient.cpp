// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateclient/stateclient.h"

#include "core/base/jsonnumbers.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::stateclient {
namespace {

QString encoded(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text, "/"));
}

QByteArray orVariable(const QByteArray &value, const char *variable)
{
    return value.isEmpty() ? qgetenv(variable) : value;
}

} // namespace

StateClient::StateClient(statestore::ServerLogin login, std::stop_token stop)
    : m_login(std::move(login)), m_stop(std::move(stop))
{
}

QString StateClient::describe(const net::Response &response)
{
    const QJsonObject body = QJsonDocument::fromJson(response.body).object();
    if (body[u"error"].isString())
        return tr("The server rejected the request: %1.").arg(body[u"error"].toString());
    switch (response.status) {
    case 401:
        return tr("The user name or password is incorrect.");
    case 403:
        return tr("The server's access rules do not allow this user to do that.");
    case 404:
        return tr("The server has nothing at this address. Check the address and the server's version.");
    case 423:
        return tr("The state is locked by %1.").arg(body[u"Who"].toString());
    default:
        return tr("The server returned HTTP status %1. See its log for the cause.").arg(response.status);
    }
}

Result<QJsonObject> StateClient::send(const QByteArray &method, const QString &url,
                                      const QJsonObject &body) const
{
    if (!url.startsWith("https://"_L1) && !url.startsWith("http://"_L1))
        return failure(u"http.address"_s, tr("The address must start with https:// or http://."));
    const auto tls = net::loadTlsFiles(m_login.caFile, m_login.certificateFile, m_login.keyFile);
    if (!tls)
        return std::unexpected(tls.error());
    const net::Request request{
        .method = method,
        .url = url,
        .body = body.isEmpty() ? QByteArray() : untagNumbers(QJsonDocument(body).toJson()),
        .headers = {"Content-Type: application/json"},
        .user = orVariable(m_login.user.toUtf8(), "TF_HTTP_USERNAME"),
        .password = orVariable(m_login.password.toUtf8(), "TF_HTTP_PASSWORD"),
        .tls = {.authorities = orVariable(tls->authorities, "TF_HTTP_CLIENT_CA_CERTIFICATE_PEM"),
                .certificate = orVariable(tls->certificate, "TF_HTTP_CLIENT_CERTIFICATE_PEM"),
                .privateKey = orVariable(tls->privateKey, "TF_HTTP_CLIENT_PRIVATE_KEY_PEM")}};
    const auto response = net::transfer(request, m_stop);
    if (!response)
        return std::unexpected(response.error());
    if (response->status != 200)
        return failure(u"http.%1"_s.arg(response->status), describe(*response));
    return readExactJson(response->body).object();
}

Result<QJsonValue> StateClient::call(const QByteArray &method, const QString &target, QStringView field) const
{
    // Anything in the path before /state is the prefix of a reverse proxy.
    QUrl base = QUrl(m_login.address.trimmed())
                    .adjusted(QUrl::RemoveQuery | QUrl::RemoveFragment | QUrl::RemoveUserInfo);
    QString prefix = (base.path() + u'/').section(u"/state/"_s, 0, 0);
    while (prefix.endsWith(u'/'))
        prefix.chop(1);
    base.setPath(prefix + u"/api/v1/"_s);
    const auto reply = send(method, base.toString(QUrl::FullyEncoded) + target);
    if (!reply)
        return std::unexpected(reply.error());
    if (!reply->contains(field))
        return failure(u"http.response"_s,
                       tr("The response is not from csis-state-server. Check the address."));
    return reply->value(field);
}

Result<QList<statestore::StateSummary>> StateClient::states() const
{
    return call("GET", u"states"_s, u"states").transform(statestore::fromJsonArray<statestore::StateSummary>);
}

Result<QList<statestore::VersionSummary>> StateClient::versions(const QString &path) const
{
    return call("GET", u"versions/"_s + encoded(path), u"versions")
        .transform(statestore::fromJsonArray<statestore::VersionSummary>);
}

Result<QList<statestore::StateChange>> StateClient::diff(const QString &path, const QString &from,
                                                         const QString &to) const
{
    return call("GET", u"diff/%1?from=%2&to=%3"_s.arg(encoded(path), encoded(from), encoded(to)), u"changes")
        .transform(statestore::fromJsonArray<statestore::StateChange>);
}

Result<statestore::VersionSummary> StateClient::rollback(const QString &path, const QString &version,
                                                         const QString &latestAt) const
{
    return call("POST",
                u"rollback/%1?version=%2&latest_at=%3"_s.arg(encoded(path), encoded(version),
                                                             encoded(latestAt)),
                u"current")
        .transform(
            [](const QJsonValue &json) { return statestore::VersionSummary::fromJson(json.toObject()); });
}

Result<statestore::LockSummary> StateClient::unlock(const QString &path, const QString &lockId) const
{
    return call("POST", u"unlock/%1?ID=%2"_s.arg(encoded(path), encoded(lockId)), u"released")
        .transform([](const QJsonValue &json) { return statestore::LockSummary::fromJson(json.toObject()); });
}

} // namespace csis::stateclient
