// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/cloudreader.h"

#include "core/stateless/otherregions.h"
#include "core/stateless/templates.h"
#include "workers/store/say.h"

#include <QCryptographicHash>
#include <QDir>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::stateless {

Result<CloudReader> CloudReader::open(const QList<ProviderPlace> &places, const QProcessEnvironment &environment, int attempts, const std::stop_token &stop)
{
    CloudReader reader;
    reader.m_stop = stop;
    for (const ProviderPlace &place : places) {
        if (place.alias.isEmpty() && places.size() > 1 && AwsSite::regionOf(place, environment).isEmpty())
            continue; // the tool could not use it either
        const Result<AwsSite> site = AwsSite::signIn(place, environment, attempts, stop);
        if (!site)
            return std::unexpected(site.error());
        reader.m_sites.insert_or_assign(place.alias, *site);
        reader.m_places.append(place);
    }
    return reader;
}

void CloudReader::useProviderOf(const QString &rootFolder, const QProcessEnvironment &environment)
{
    const auto orNull = [](const QString &text) { return text.isEmpty() ? QJsonValue() : QJsonValue(text); };
    for (const ProviderPlace &place : std::as_const(m_places)) {
        QJsonArray roles;
        for (const AssumedRole &role : place.roles)
            roles.append(QJsonObject{{u"role_arn"_s, role.arn}, {u"session_name"_s, orNull(role.sessionName)}, {u"external_id"_s, orNull(role.externalId)}});
        const QJsonObject arguments{{u"region"_s, m_sites.at(place.alias).place().region}, {u"profile"_s, orNull(place.profile)}, {u"assume_role"_s, roles}};
        m_listers[place.alias] = std::make_unique<providers::ProviderLister>(rootFolder, environment, arguments);
    }
}

Result<QByteArray> CloudReader::listWithProvider(const QString &alias, const QString &type)
{
    const auto lister = m_listers.find(alias);
    if (lister == m_listers.end())
        return failure(u"provider.list"_s, say("%1 can be listed only in a run of `stateless plan` or `stateless apply`").arg(type));
    return lister->second->list(type.toUtf8(), m_stop).transform([](const QJsonArray &resources) {
        return QJsonDocument(QJsonObject{{u"resources"_s, resources}}).toJson(QJsonDocument::Compact);
    });
}

Transport CloudReader::transport(const QString &alias)
{
    return [this, alias](const ApiRequest &request) -> Result<QByteArray> {
        const auto site = m_sites.find(alias);
        if (site == m_sites.end())
            return failure(u"stateless.region"_s, say("The root module does not configure provider aws.%1").arg(alias));
        return request.service == "provider"_L1 ? listWithProvider(alias, request.path) : site->second.fetch(request, m_stop);
    };
}

Result<Inventory> CloudReader::inventory(const DiscoveryScope &scope)
{
    Inventory found;
    QMultiMap<QString, QString> searched; // regions by account
    for (const auto &[alias, site] : m_sites) {
        const CloudPlace &place = site.place();
        if (searched.contains(place.account, place.region))
            continue;
        Lister lister(transport(alias), merged(place.context(), {{u"@estate"_s, scope.estate}}));
        if (const auto listed = discover(lister, {alias, place.region, !searched.contains(place.account)}, scope, found); !listed)
            return std::unexpected(listed.error());
        searched.insert(place.account, place.region);
    }
    return found;
}

Result<QStringList> CloudReader::searchOtherRegions(const QString &alias, const DiscoveryScope &scope) const
{
    const auto home = m_sites.find(alias);
    if (home == m_sites.end())
        return failure(u"stateless.region"_s, say("The root module does not configure provider aws.%1").arg(alias));
    return checkOtherRegions(home->second.place(), scope, [&](const QString &region) -> Transport {
        return [this, site = home->second.inRegion(region)](const ApiRequest &request) -> Result<QByteArray> {
            if (request.service == "provider"_L1) // it is configured for its own region
                return failure(u"provider.list"_s, u"ListResource: "_s + request.path);
            return site.fetch(request, m_stop);
        };
    });
}

CloudAccess CloudReader::access(const QString &rootFolder)
{
    CloudAccess cloud;
    for (const auto &[alias, site] : m_sites)
        cloud.places.insert(alias, site.place());
    cloud.transport = [this](const QString &alias) { return transport(alias); };
    cloud.hasSameBody = [this, rootFolder](const QString &alias, const PlannedInstance &object) {
        return object.before.contains("code_sha256"_L1) ? hasSameCode(alias, object, rootFolder) : hasSameBody(alias, object, rootFolder);
    };
    return cloud;
}

Result<bool> CloudReader::hasSameCode(const QString &alias, const PlannedInstance &function, const QString &rootFolder)
{
    QCryptographicHash package(QCryptographicHash::Sha256);
    const QJsonObject &wanted = function.after;
    if (const QString name = wanted["filename"_L1].toString(); !name.isEmpty()) {
        QFile file(QDir(rootFolder).absoluteFilePath(name));
        if (!file.open(QIODevice::ReadOnly) || !package.addData(&file))
            return failure(u"stateless.file"_s, say("Cannot read %1").arg(name));
    } else if (hasValue(wanted["s3_bucket"_L1]) && hasValue(wanted["s3_key"_L1]) && wanted.contains("s3_object_version"_L1)) {
        ApiRequest request = getObjectRequest(wanted["s3_bucket"_L1].toString(), wanted["s3_key"_L1].toString());
        request.path += expand(u"?versionId={s3_object_version}"_s, wanted, true).value_or(QString());
        const Result<QByteArray> body = transport(alias)(request);
        if (!body)
            return std::unexpected(body.error());
        package.addData(*body);
    }
    return package.result().toBase64() == function.before["code_sha256"_L1].toString().toLatin1();
}

Result<bool> CloudReader::hasSameBody(const QString &alias, const PlannedInstance &object, const QString &rootFolder)
{
    // The three arguments exclude each other.
    QCryptographicHash wanted(QCryptographicHash::Md5);
    wanted.addData(object.after["content"_L1].toString().toUtf8());
    wanted.addData(QByteArray::fromBase64(object.after["content_base64"_L1].toString().toLatin1()));
    if (const QString source = object.after["source"_L1].toString(); !source.isEmpty()) {
        QFile file(QDir(rootFolder).absoluteFilePath(source));
        if (!file.open(QIODevice::ReadOnly) || !wanted.addData(&file))
            return failure(u"stateless.file"_s, say("Cannot read %1").arg(source));
    }
    if (object.before["etag"_L1].toString().remove(u'"').toLatin1() == wanted.result().toHex())
        return true;
    // The ETag of a multipart or KMS-encrypted object is not its MD5.
    return transport(alias)(getObjectRequest(object.before["bucket"_L1].toString(), object.before["key"_L1].toString()))
        .transform([&](const QByteArray &body) { return QCryptographicHash::hash(body, QCryptographicHash::Md5) == wanted.result(); });
}

} // namespace csis::stateless
