// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/awsclient.h"

#include "core/live/nextpage.h"
#include "workers/cloud/requests.h"
#include "workers/cloud/say.h"
#include "workers/cloud/sharedanswers.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

constexpr int pageSize = 500; // the most that every question takes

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

template<class T>
Result<QList<T>> pages(const AwsClient &client, live::AwsRequest request, Result<live::Page<T>> (*read)(const QByteArray &))
{
    request.parameters.append({u"MaxResults"_s, QString::number(pageSize)});
    return readPages<T>(client, request, read);
}

} // namespace

bool AwsClient::pause(std::chrono::milliseconds time) const
{
    SharedAnswers::forget(); // whoever waits expects another answer
    return waitFor(time, m_stop);
}

Result<QByteArray> AwsClient::call(const live::AwsCall &call) const
{
    Result<QByteArray> body = callForPage(call);
    if (body && !live::nextPageToken(*body).isEmpty())
        return failure(u"aws.answer"_s, tr("%1: the response is incomplete").arg(call.name));
    return body;
}

Result<QByteArray> AwsClient::callForPage(const live::AwsCall &call) const
{
    const Result<net::Response> response = m_connection.send(call, m_stop);
    if (!response)
        return std::unexpected(response.error());
    if (response->status == 200 || response->status == 204)
        return response->body;
    return std::unexpected(m_connection.errorIn(*response, call.name));
}

Result<QByteArray> AwsClient::ask(const live::AwsRequest &request) const
{
    return call(live::queryCall(request));
}

Result<live::Element> AwsClient::query(const live::AwsRequest &request) const
{
    return ask(request).and_then([](const QByteArray &body) { return live::parse(body, {}); });
}

Result<QByteArray> AwsClient::call(const QString &service, const QString &target, const QByteArray &json) const
{
    return call(live::jsonCall(service, target, json));
}

Result<QByteArray> AwsClient::get(const QString &service, const QString &path) const
{
    return call({.service = service, .name = path.section(u'?', 0, 0), .path = path});
}

Result<live::CallerIdentity> AwsClient::callerIdentity() const
{
    const Result<QByteArray> body = ask({u"sts"_s, u"GetCallerIdentity"_s, {}});
    return body ? live::readCallerIdentity(*body) : std::unexpected(body.error());
}

Result<live::AwsKeys> AwsClient::assumeRole(const live::SignIn &role) const
{
    live::AwsRequest request{u"sts"_s,
                             u"AssumeRole"_s,
                             {{u"RoleArn"_s, role.role},
                              {u"RoleSessionName"_s, role.sessionName.isEmpty() ? u"csis-studio"_s : role.sessionName},
                              {u"DurationSeconds"_s, QString::number(role.seconds)}}};
    if (!role.externalId.isEmpty())
        request.parameters.append({u"ExternalId"_s, role.externalId});
    const Result<QByteArray> body = ask(request);
    return body ? live::readAssumedRole(*body) : std::unexpected(body.error());
}

Result<QList<live::Vpc>> AwsClient::vpcs() const
{
    return pages<live::Vpc>(*this, {u"ec2"_s, u"DescribeVpcs"_s, {}}, live::readVpcs);
}

Result<QList<live::Subnet>> AwsClient::subnets() const
{
    return pages<live::Subnet>(*this, {u"ec2"_s, u"DescribeSubnets"_s, {}}, live::readSubnets);
}

Result<QList<live::SecurityGroup>> AwsClient::securityGroups() const
{
    return pages<live::SecurityGroup>(*this, {u"ec2"_s, u"DescribeSecurityGroups"_s, {}}, live::readSecurityGroups);
}

Result<QList<live::Zone>> AwsClient::zones() const
{
    // All at once: this question knows no pages.
    return readPages<live::Zone>(*this, live::AwsRequest{u"ec2"_s, u"DescribeAvailabilityZones"_s, {}}, live::readZones);
}

Result<QList<live::Machine>> AwsClient::machinesNamed(const QString &name) const
{
    return pages<live::Machine>(*this, {u"ec2"_s, u"DescribeInstances"_s, tagged(name)}, live::readMachines);
}

Result<QList<live::Resource>> AwsClient::volumesNamed(const QString &name) const
{
    return pages<live::Resource>(*this, {u"ec2"_s, u"DescribeVolumes"_s, tagged(name)}, live::readVolumes);
}

Result<QList<live::Resource>> AwsClient::snapshotsNamed(const QString &name) const
{
    return pages<live::Resource>(*this, {u"ec2"_s, u"DescribeSnapshots"_s, tagged(name) << std::pair(u"Owner.1"_s, u"self"_s)}, live::readSnapshots);
}

Result<QList<live::Resource>> AwsClient::fileSystems() const
{
    return readPages<live::Resource>(*this, efsPages(u"file-systems"_s), live::readFileSystems);
}

Result<void> AwsClient::deregisterImage(const QString &id) const
{
    const auto gone = ask({u"ec2"_s, u"DeregisterImage"_s, {{u"ImageId"_s, id}}});
    return gone || isUnknown(gone.error(), u"InvalidAMIID."_s) ? Result<void>() : std::unexpected(gone.error());
}

QStringList AwsClient::deleteSnapshots(const QStringList &ids) const
{
    QStringList left;
    for (const QString &id : ids) {
        const auto gone = ask({u"ec2"_s, u"DeleteSnapshot"_s, {{u"SnapshotId"_s, id}}});
        if (!gone && !isUnknown(gone.error(), u"InvalidSnapshot.NotFound"_s))
            left.append(id);
    }
    return left;
}

Result<QList<live::OwnImage>> AwsClient::ownImages() const
{
    return pages<live::OwnImage>(*this, {u"ec2"_s, u"DescribeImages"_s, {{u"Owner.1"_s, u"self"_s}, {u"IncludeDisabled"_s, u"true"_s}}}, live::readOwnImages);
}

} // namespace csis::cloud
