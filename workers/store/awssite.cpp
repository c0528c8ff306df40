// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/store/awssite.h"

#include "workers/store/say.h"

#include <QRegularExpression>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::stateless {

QString AwsSite::regionOf(const ProviderPlace &provider, const QProcessEnvironment &environment)
{
    for (const QString &region :
         {provider.region, environment.value(u"AWS_REGION"_s), environment.value(u"AWS_DEFAULT_REGION"_s)}) {
        if (!region.isEmpty())
            return region;
    }
    model::AwsRuntime runtime;
    runtime.credentials.profileName = provider.profile;
    const QString profile = cloud::profileOf(runtime, environment);
    const Result<cloud::UserSettings> user = cloud::readSettings(cloud::awsHome(environment));
    return user ? user->settings.value(profile.isEmpty() ? u"default"_s : profile, u"region"_s) : QString();
}

Result<AwsSite> AwsSite::signIn(const ProviderPlace &provider, const QProcessEnvironment &environment,
                                int attempts, const std::stop_token &stop)
{
    static const QRegularExpression regionName(u"\\A[a-z0-9-]+\\z"_s);
    AwsSite site;
    site.m_provider = provider;
    site.m_environment = environment;
    site.m_patience.attempts = attempts;
    site.m_place.region = regionOf(provider, environment);
    if (!regionName.match(site.m_place.region).hasMatch())
        return failure(
            u"stateless.region"_s,
            say("No valid region is configured. Set `region` in the provider block, or AWS_REGION."));
    const Result<live::CallerIdentity> caller =
        site.renew(stop).and_then([&] { return site.client({}).callerIdentity(stop); });
    if (!caller)
        return std::unexpected(caller.error());
    site.m_place.account = caller->account;
    site.m_place.partition = caller->arn.section(u':', 1, 1);
    return site;
}

Result<void> AwsSite::renew(const std::stop_token &stop)
{
    model::AwsRuntime runtime;
    runtime.credentials.profileName = m_provider.profile;
    runtime.region = m_place.region;
    Result<cloud::Access> access = cloud::accessOf(runtime, m_environment, m_patience, stop);
    if (!access)
        return std::unexpected(access.error());
    if (access->keys.isEmpty())
        return failure(
            u"aws.session"_s,
            say("No AWS credentials were found. Set AWS_PROFILE, or `profile` in the provider block."));
    for (const AssumedRole &role : std::as_const(m_provider.roles)) {
        live::SignIn request;
        request.role = role.arn;
        request.sessionName = role.sessionName;
        request.externalId = role.externalId;
        const Result<live::AwsKeys> keys =
            cloud::AwsClient(access->keys, m_place.region, m_environment, access->endpoint, m_patience)
                .assumeRole(request, stop);
        if (!keys)
            return std::unexpected(keys.error());
        access->keys = *keys;
    }
    m_access = *access;
    return {};
}

// `service` is an entry of the catalog, or null for STS.
cloud::AwsClient AwsSite::client(const QJsonValue &service) const
{
    const QString signingName = service["signingName"_L1].toString();
    const QString host = service["host"_L1].toString();
    const QJsonValue global = service["global"_L1][m_place.partition];
    QString endpoint = m_access.endpoint;
    if (endpoint.isEmpty() && global.isObject())
        endpoint = u"https://"_s + global["host"_L1].toString();
    else if (endpoint.isEmpty() && host != signingName)
        endpoint = live::serviceEndpoint(host, m_place.region);
    QProcessEnvironment environment = m_environment;
    if (service.isObject())
        environment.insert(live::endpointVariable(signingName),
                           m_environment.value(service["variable"_L1].toString()));
    return {m_access.keys, global["region"_L1].toString(m_place.region), environment, endpoint, m_patience};
}

Result<cloud::HttpAnswer> AwsSite::send(const ApiRequest &request, const QByteArrayList &headers,
                                        const std::stop_token &stop)
{
    const QJsonValue service = catalog().services[request.service];
    const live::AwsCall call{service["signingName"_L1].toString(),
                             request.action,
                             request.method,
                             request.path,
                             request.body,
                             request.contentType,
                             request.target,
                             request.headers + headers};
    Result<cloud::HttpAnswer> response = client(service).call(call, stop);
    if (!response && response.error().id == "aws.session"_L1 && renew(stop))
        response = client(service).call(call, stop);
    return response;
}

Result<QByteArray> AwsSite::fetch(const ApiRequest &request, const std::stop_token &stop)
{
    return responseBody(request, send(request, {}, stop));
}

Result<QByteArray> responseBody(const ApiRequest &request, const Result<cloud::HttpAnswer> &response)
{
    static const QRegularExpression absent(u"NotFound|NoSuch|NonExistent|DoesNotExist|InvalidResourceId"_s);
    if (!response)
        return std::unexpected(response.error());
    if (response->status < 300)
        return response->body;
    const live::AwsFault fault = live::readFault(response->body);
    const QString reason = fault.code.isEmpty() ? say("HTTP status %1").arg(response->status) : fault.code;
    return failure(
        response->status == 404 || fault.code.contains(absent) ? QString(notFoundError) : u"aws.fault"_s,
        u"%1:%2: %3 %4"_s.arg(request.service, request.action, reason, fault.message).trimmed(), fault.code);
}

ApiRequest getObjectRequest(const QString &bucket, const QString &key)
{
    return {u"s3"_s, u"GetObject"_s,
            "GET",   QString::fromLatin1(QUrl::toPercentEncoding(bucket + u'/' + key, "/")),
            {},      {},
            {}};
}

} // namespace csis::stateless
