// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/vault.h"

#include "core/statestore/passwords.h"
#include "workers/files/systemrandom.h"
#include "workers/net/transfer.h"

#include <QJsonDocument>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

// A standby node that does not forward requests redirects them to the active node.
Result<net::Response> sendToActiveNode(net::Request request, const std::stop_token &stop)
{
    auto response = net::transfer(request, stop);
    if (!response || response->status != 307)
        return response;
    const QUrl standby(request.url);
    const QUrl active = standby.resolved(QUrl::fromEncoded(response->headers.value("location")));
    if (active.scheme() != "https"_L1 && active.scheme() != standby.scheme())
        return failure(u"vault.failed"_s, u"Vault redirected to an address without TLS, so the token was not "
                                          "sent there; correct api_addr on the active node"_s);
    request.url = active.toString(QUrl::FullyEncoded);
    return net::transfer(request, stop);
}

// Reads the secret if `body` is empty, and writes it otherwise.
Result<QJsonObject> vaultRequest(const statestore::VaultSettings &vault, const QString &path,
                                 const QJsonObject &body, const std::stop_token &stop)
{
    const auto token = net::readWholeFile(vault.tokenFile);
    const auto tls = net::loadTlsFiles(vault.caFile);
    if (!token || !tls)
        return std::unexpected(token ? tls.error() : token.error());
    const QString location = vault.mount + u"/data/"_s + path;
    net::Request request{.url = vault.address + u"/v1/"_s +
                                QString::fromLatin1(QUrl::toPercentEncoding(location, "/")),
                         .headers = {"X-Vault-Token: " + token->trimmed(), "X-Vault-Request: true",
                                     "Content-Type: application/json"},
                         .tls = *tls};
    if (!vault.nameSpace.isEmpty())
        request.headers.append("X-Vault-Namespace: " + vault.nameSpace.toUtf8());
    if (!body.isEmpty()) {
        request.method = "POST";
        request.body = QJsonDocument(body).toJson();
    }
    const auto response = sendToActiveNode(request, stop);
    if (!response)
        return std::unexpected(response.error());
    const QJsonObject reply = QJsonDocument::fromJson(response->body).object();
    const QString reason = reply[u"errors"][0].toString().simplified();
    if (response->status == 200 || (response->status == 404 && body.isEmpty() && reason.isEmpty()))
        return reply;
    return failure(u"vault.failed"_s, u"Vault returned HTTP %1 for %2: %3"_s.arg(
                                          QString::number(response->status), location, reason));
}

} // namespace

Result<VaultSecret> readVaultSecret(const statestore::VaultSettings &vault, const QString &path,
                                    const std::stop_token &stop)
{
    return vaultRequest(vault, path, {}, stop).transform([](const QJsonObject &reply) {
        return VaultSecret{.fields = reply[u"data"][u"data"].toObject(),
                           .version = reply[u"data"][u"metadata"][u"version"].toInt()};
    });
}

Result<QByteArray> readOrCreateVaultPassword(const statestore::VaultSettings &vault,
                                             const std::stop_token &stop)
{
    auto secret = readVaultSecret(vault, vault.path, stop);
    if (secret && secret->fields.isEmpty()) {
        files::SystemRandom random;
        const auto generated = statestore::generatePassword(random);
        if (!generated)
            return std::unexpected(generated.error());
        const QJsonObject body{{u"options"_s, QJsonObject{{u"cas"_s, secret->version}}},
                               {u"data"_s, QJsonObject{{vault.field, QString::fromLatin1(*generated)}}}};
        const auto written = vaultRequest(vault, vault.path, body, stop);
        secret = readVaultSecret(vault, vault.path, stop); // another server may have won the check-and-set
        if (!written && secret && secret->fields.isEmpty())
            return std::unexpected(written.error());
    }
    if (!secret)
        return std::unexpected(secret.error());
    const QString password = secret->fields.value(vault.field).toString();
    if (password.isEmpty())
        return failure(u"vault.failed"_s,
                       u"the secret %1 has no field '%2'; check vault.field"_s.arg(vault.path, vault.field));
    return password.toUtf8();
}

} // namespace csis::stateserver
