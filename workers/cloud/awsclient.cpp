// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/awsclient.h"

#include "workers/cloud/say.h"

#include <QRandomGenerator>

#include <algorithm>
#include <condition_variable>
#include <mutex>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

constexpr int pageSize = 500; // the most that every question takes
constexpr int mostPages = 500; // a service that always has another page does not keep us for ever

bool mayPass(const Error &error)
{
    return error.id == "cloud.timeout"_L1 || error.id == "cloud.cut-off"_L1 || error.id == "cloud.network"_L1;
}

bool mayPass(int status, const live::AwsFault &fault)
{
    return status == 429 || status == 500 || status >= 502 || live::isThrottling(fault);
}

// What was removed by a question whose answer got lost is not known any more when it is asked again.
bool isUnknown(const Error &error, const QString &code)
{
    return error.code.startsWith(code);
}

// What bears a name: the tag that the modules give. Without one: everything.
QList<std::pair<QString, QString>> tagged(const QString &name)
{
    if (name.isEmpty())
        return {};
    return {{u"Filter.1.Name"_s, u"tag:Name"_s}, {u"Filter.1.Value.1"_s, name}};
}

} // namespace

bool waitFor(std::chrono::milliseconds time, const std::stop_token &stop)
{
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any woken;
    woken.wait_for(lock, stop, time, [&stop] { return stop.stop_requested(); });
    return !stop.stop_requested();
}

AwsClient::AwsClient(live::AwsKeys keys, QString region, QProcessEnvironment environment, QString endpoint, Patience patience)
    : m_keys(std::move(keys)), m_region(std::move(region)), m_environment(std::move(environment)), m_endpoint(std::move(endpoint)),
      m_patience(patience)
{
}

QString AwsClient::endpointOf(const QString &service) const
{
    QString own = m_environment.value(live::endpointVariable(service));
    if (own.isEmpty())
        own = m_environment.value(u"AWS_ENDPOINT_URL"_s);
    if (own.isEmpty())
        own = m_endpoint;
    if (own.isEmpty())
        own = live::serviceEndpoint(service, m_region, m_environment.value(u"AWS_USE_FIPS_ENDPOINT"_s).toLower() == "true"_L1);
    return own.endsWith(u'/') ? own : own + u'/';
}

QString AwsClient::withoutKeys(QString text) const
{
    for (const QString &key : {m_keys.id, m_keys.secret, m_keys.token}) {
        if (!key.isEmpty())
            text.replace(key, u"***"_s);
    }
    return text;
}

HttpRequest AwsClient::signedFor(const QString &service) const
{
    HttpRequest http;
    http.url = endpointOf(service);
    http.keys = m_keys;
    http.service = service;
    http.region = live::signingRegion(service, m_region);
    http.connectMs = m_patience.connectMs;
    http.timeoutMs = m_patience.timeoutMs;
    return http;
}

Error AwsClient::faultOf(const HttpAnswer &answer, const QString &name) const
{
    const live::AwsFault fault = live::readFault(answer.body);
    const QString words = fault.code.isEmpty() ? tr("status %1").arg(answer.status) : fault.code + u": "_s + fault.message;
    return {live::isStaleSession(fault) ? u"aws.session"_s : u"aws.fault"_s, name + u": "_s + withoutKeys(words), fault.code};
}

// The answer, or why there was none. What may pass is asked again; the last answer counts then.
Result<HttpAnswer> AwsClient::persist(const HttpRequest &request, const QString &name, const std::stop_token &stop) const
{
    Result<HttpAnswer> last = failure(u"cloud.cancelled"_s, tr("cancelled"));
    std::chrono::milliseconds pause = m_patience.pause;
    for (int attempt = 0; attempt < m_patience.attempts; ++attempt) {
        if (attempt > 0) {
            // Many that were sent away together do not come back together.
            const int percent = 50 + int(QRandomGenerator::global()->bounded(51));
            if (!waitFor(pause * percent / 100, stop))
                return failure(u"cloud.cancelled"_s, tr("cancelled"));
            pause = std::min(pause * 2, m_patience.longestPause);
        }
        last = send(request, m_environment, stop);
        if (!last) {
            last = failure(last.error().id, name + u": "_s + withoutKeys(last.error().message));
            if (!mayPass(last.error()))
                break;
        } else if (last->status < 300 || !mayPass(last->status, live::readFault(last->body))) {
            break;
        }
    }
    return last;
}

Result<QByteArray> AwsClient::ask(const live::AwsRequest &request, const std::stop_token &stop) const
{
    HttpRequest http = signedFor(request.service);
    http.body = live::formBody(request);
    const Result<HttpAnswer> answer = persist(http, request.action, stop);
    if (!answer)
        return std::unexpected(answer.error());
    return answer->status == 200 ? Result<QByteArray>(answer->body) : std::unexpected(faultOf(*answer, request.action));
}

Result<HttpAnswer> AwsClient::call(const live::AwsCall &call, const std::stop_token &stop) const
{
    HttpRequest http = signedFor(call.service);
    http.url += call.path.startsWith(u'/') ? call.path.sliced(1) : call.path;
    http.body = call.body;
    http.method = call.method;
    http.contentType = call.contentType;
    http.headers += call.headers;
    if (!call.target.isEmpty())
        http.headers.append("X-Amz-Target: " + call.target);
    const Result<HttpAnswer> answer = persist(http, call.name, stop);
    if (answer && answer->status >= 300) {
        if (const Error fault = faultOf(*answer, call.name); fault.id == "aws.session"_L1)
            return std::unexpected(fault);
    }
    return answer;
}

Result<QByteArray> AwsClient::bodyOf(const live::AwsCall &asked, const std::stop_token &stop) const
{
    const Result<HttpAnswer> answer = call(asked, stop);
    if (!answer)
        return std::unexpected(answer.error());
    if (answer->status == 200)
        return answer->body;
    return std::unexpected(faultOf(*answer, asked.name));
}

Result<QByteArray> AwsClient::call(const QString &service, const QString &target, const QByteArray &json, const std::stop_token &stop) const
{
    return bodyOf({.service = service, .name = target.section(u'.', -1), .method = "POST", .body = json,
                   .contentType = "application/x-amz-json-1.1", .target = target.toLatin1()}, stop);
}

Result<QByteArray> AwsClient::get(const QString &service, const QString &path, const std::stop_token &stop) const
{
    return bodyOf({.service = service, .name = path.section(u'?', 0, 0), .path = path}, stop);
}

template<class T>
Result<QList<T>> AwsClient::pages(const live::AwsRequest &question, Result<live::Page<T>> (*read)(const QByteArray &), const std::stop_token &stop) const
{
    QList<T> all;
    QString token;
    const QString &action = question.action;
    for (int page = 0; page < mostPages; ++page) {
        const Result<QByteArray> body = ask(live::paged(question, pageSize, token), stop);
        if (!body)
            return std::unexpected(body.error());
        const Result<live::Page<T>> answer = read(*body);
        if (!answer)
            return failure(answer.error().id, action + u": "_s + answer.error().message);
        all += answer->items;
        // The same token again would be the same page again.
        if (answer->next.isEmpty())
            return all;
        if (answer->next == token)
            break;
        token = answer->next;
    }
    return failure(u"aws.answer"_s, tr("%1: the response has too many pages").arg(action));
}

Result<live::CallerIdentity> AwsClient::callerIdentity(const std::stop_token &stop) const
{
    const Result<QByteArray> body = ask({u"sts"_s, u"GetCallerIdentity"_s, {}}, stop);
    return body ? live::readCallerIdentity(*body) : std::unexpected(body.error());
}

Result<live::AwsKeys> AwsClient::assumeRole(const live::SignIn &role, const std::stop_token &stop) const
{
    live::AwsRequest request{u"sts"_s,
                             u"AssumeRole"_s,
                             {{u"RoleArn"_s, role.role},
                              {u"RoleSessionName"_s, role.sessionName.isEmpty() ? u"csis-studio"_s : role.sessionName},
                              {u"DurationSeconds"_s, QString::number(role.seconds)}}};
    if (!role.externalId.isEmpty())
        request.parameters.append({u"ExternalId"_s, role.externalId});
    const Result<QByteArray> body = ask(request, stop);
    return body ? live::readAssumedRole(*body) : std::unexpected(body.error());
}

Result<QList<live::Vpc>> AwsClient::vpcs(const std::stop_token &stop) const
{
    return pages<live::Vpc>({u"ec2"_s, u"DescribeVpcs"_s, {}}, live::readVpcs, stop);
}

Result<QList<live::Subnet>> AwsClient::subnets(const std::stop_token &stop) const
{
    return pages<live::Subnet>({u"ec2"_s, u"DescribeSubnets"_s, {}}, live::readSubnets, stop);
}

Result<QList<live::SecurityGroup>> AwsClient::securityGroups(const std::stop_token &stop) const
{
    return pages<live::SecurityGroup>({u"ec2"_s, u"DescribeSecurityGroups"_s, {}}, live::readSecurityGroups, stop);
}

Result<QList<live::Zone>> AwsClient::zones(const std::stop_token &stop) const
{
    // All at once: this question knows no pages.
    const Result<QByteArray> body = ask({u"ec2"_s, u"DescribeAvailabilityZones"_s, {}}, stop);
    if (!body)
        return std::unexpected(body.error());
    Result<live::Page<live::Zone>> answer = live::readZones(*body);
    if (!answer)
        return failure(answer.error().id, u"DescribeAvailabilityZones: "_s + answer.error().message);
    return std::move(answer->items);
}

Result<QList<live::Machine>> AwsClient::machinesNamed(const QString &name, const std::stop_token &stop) const
{
    return pages<live::Machine>({u"ec2"_s, u"DescribeInstances"_s, tagged(name)}, live::readMachines, stop);
}

Result<QList<live::Resource>> AwsClient::volumesNamed(const QString &name, const std::stop_token &stop) const
{
    return pages<live::Resource>({u"ec2"_s, u"DescribeVolumes"_s, tagged(name)}, live::readVolumes, stop);
}

Result<QList<live::Resource>> AwsClient::snapshotsNamed(const QString &name, const std::stop_token &stop) const
{
    return pages<live::Resource>({u"ec2"_s, u"DescribeSnapshots"_s, tagged(name) << std::pair(u"Owner.1"_s, u"self"_s)}, live::readSnapshots, stop);
}

Result<void> AwsClient::deregisterImage(const QString &id, const std::stop_token &stop) const
{
    const auto gone = ask({u"ec2"_s, u"DeregisterImage"_s, {{u"ImageId"_s, id}}}, stop);
    return gone || isUnknown(gone.error(), u"InvalidAMIID."_s) ? Result<void>() : std::unexpected(gone.error());
}

QStringList AwsClient::deleteSnapshots(const QStringList &ids, const std::stop_token &stop) const
{
    QStringList left;
    for (const QString &id : ids) {
        const auto gone = ask({u"ec2"_s, u"DeleteSnapshot"_s, {{u"SnapshotId"_s, id}}}, stop);
        if (!gone && !isUnknown(gone.error(), u"InvalidSnapshot.NotFound"_s))
            left.append(id);
    }
    return left;
}

Result<QList<live::OwnImage>> AwsClient::ownImages(const std::stop_token &stop) const
{
    return pages<live::OwnImage>({u"ec2"_s, u"DescribeImages"_s, {{u"Owner.1"_s, u"self"_s}, {u"IncludeDisabled"_s, u"true"_s}}}, live::readOwnImages, stop);
}

} // namespace csis::cloud
