// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/store/awssite.h"

#include "workers/cloud/credentials.h"
#include "workers/store/say.h"

#include <QRegularExpression>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

Result<cloud::Access> providerAccess(const ProviderPlace &provider, const QString &region,
                                     const QProcessEnvironment &environment, const std::stop_token &stop)
{
    model::AwsRuntime runtime;
    runtime.credentials.profileName = provider.profile;
    runtime.region = region;
    Result<cloud::Access> access = cloud::accessOf(runtime, environment, {}, stop);
    if (access && access->keys.isEmpty())
        return failure(
            u"aws.session"_s,
            say("No AWS credentials were found. Set AWS_PROFILE, or `profile` in the provider block."));
    if (!access || provider.roles.isEmpty())
        return access;
    access->renew = nullptr;
    for (const AssumedRole &role : provider.roles) {
        const Result<live::AwsKeys> keys =
            cloud::AwsClient(*access, region)
                .stoppedBy(stop)
                .assumeRole(
                    {.role = role.arn, .sessionName = role.sessionName, .externalId = role.externalId});
        if (!keys)
            return std::unexpected(keys.error());
        access->keys = *keys;
    }
    access->renew = [=](const std::stop_token &token) {
        return providerAccess(provider, region, environment, token)
            .transform([](const cloud::Access &renewed) { return renewed.keys; });
    };
    return access;
}

} // namespace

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
    CloudPlace place;
    place.region = regionOf(provider, environment);
    if (!regionName.match(place.region).hasMatch())
        return failure(
            u"stateless.region"_s,
            say("No valid region is configured. Set `region` in the provider block, or AWS_REGION."));
    QProcessEnvironment settings = environment;
    if (attempts > 0)
        settings.insert(u"AWS_MAX_ATTEMPTS"_s, QString::number(attempts));
    return providerAccess(provider, place.region, settings, stop).and_then([&](const cloud::Access &access) {
        const cloud::AwsClient client(access, place.region);
        return client.stoppedBy(stop).callerIdentity().transform([&](const live::CallerIdentity &caller) {
            place.account = caller.account;
            place.partition = caller.arn.section(u':', 1, 1);
            return AwsSite(client.connection(), place);
        });
    });
}

Result<net::Response> AwsSite::send(const ApiRequest &request, const QByteArrayList &headers,
                                    const std::stop_token &stop) const
{
    live::AwsCall call{request.service, request.action,      request.method, request.path,
                       request.body,    request.contentType, request.target, request.headers + headers};
    if (m_place.region != m_connection.region())
        call.region = m_place.region;
    // Route 53 and CloudFront resources are in the tag index of one region.
    if (call.service == "globaltagging"_L1) {
        call.service = u"resourcegroupstaggingapi"_s;
        call.region = u"us-east-1"_s;
    }
    return m_connection.send(call, stop);
}

Result<QByteArray> AwsSite::fetch(const ApiRequest &request, const std::stop_token &stop) const
{
    return responseBody(request, send(request, {}, stop));
}

Result<QByteArray> responseBody(const ApiRequest &request, const Result<net::Response> &response)
{
    static const QRegularExpression absent(
        u"NotFound|NoSuch|Non[Ee]xistent|DoesNotExist|InvalidResourceId"_s);
    if (!response)
        return std::unexpected(response.error());
    if (response->status < 300)
        return response->body;
    const live::AwsFault fault = live::readFault(response->body, response->headers);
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
