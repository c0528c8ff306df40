// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/awsxml.h"

#include "core/live/awselement.h"
#include "core/live/say.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::live {

Result<Page<Vpc>> readVpcs(const QByteArray &xml)
{
    return readPage<Vpc>(xml, "DescribeVpcsResponse"_L1, "vpcSet"_L1, "vpcId"_L1,
                         [](const Element &item) { return Vpc{item["vpcId"_L1].text, item["isDefault"_L1].text == "true"_L1}; });
}

Result<Page<Subnet>> readSubnets(const QByteArray &xml)
{
    return readPage<Subnet>(xml, "DescribeSubnetsResponse"_L1, "subnetSet"_L1, "subnetId"_L1, [](const Element &item) {
        return Subnet{item["subnetId"_L1].text, item["vpcId"_L1].text, item["availabilityZone"_L1].text};
    });
}

Result<Page<SecurityGroup>> readSecurityGroups(const QByteArray &xml)
{
    return readPage<SecurityGroup>(xml, "DescribeSecurityGroupsResponse"_L1, "securityGroupInfo"_L1, "groupId"_L1,
                                   [](const Element &item) { return SecurityGroup{item["groupId"_L1].text, item["vpcId"_L1].text}; });
}

Result<Page<Zone>> readZones(const QByteArray &xml)
{
    return readPage<Zone>(xml, "DescribeAvailabilityZonesResponse"_L1, "availabilityZoneInfo"_L1, "zoneName"_L1,
                          [](const Element &item) { return Zone{item["zoneName"_L1].text, item["zoneState"_L1].text == "available"_L1}; });
}

Result<CallerIdentity> readCallerIdentity(const QByteArray &xml)
{
    const Result<Element> answer = parse(xml, "GetCallerIdentityResponse"_L1);
    if (!answer)
        return std::unexpected(answer.error());
    const Element &result = (*answer)["GetCallerIdentityResult"_L1];
    if (result["Account"_L1].text.isEmpty())
        return failure(u"aws.answer"_s, tr("the response has no account ID"));
    return CallerIdentity{result["Account"_L1].text, result["Arn"_L1].text};
}

Result<AwsKeys> readAssumedRole(const QByteArray &xml)
{
    const Result<Element> answer = parse(xml, "AssumeRoleResponse"_L1);
    if (!answer)
        return std::unexpected(answer.error());
    const Element &keys = (*answer)["AssumeRoleResult"_L1]["Credentials"_L1];
    AwsKeys made{keys["AccessKeyId"_L1].text, keys["SecretAccessKey"_L1].text, keys["SessionToken"_L1].text};
    if (made.id.isEmpty() || made.secret.isEmpty())
        return failure(u"aws.answer"_s, tr("the response has no credentials"));
    return made;
}

AwsFault readFault(const QByteArray &body)
{
    if (body.trimmed().startsWith('{')) {
        // "com.amazonaws.ssm#InvalidInstanceId" or the bare name
        const QJsonObject object = QJsonDocument::fromJson(body).object();
        const QString message = object["message"_L1].toString(object["Message"_L1].toString());
        return {object["__type"_L1].toString(object["ErrorCode"_L1].toString()).section(u'#', -1), message};
    }
    const Result<Element> answer = parse(body, {});
    if (!answer)
        return {};
    // EC2 has a list of them, STS one, and of S3 it is the whole answer.
    const Element &listed = (*answer)["Errors"_L1]["Error"_L1];
    const Element &one = (*answer)["Error"_L1];
    // S3 sends it bare.
    const Element &fault = !listed.isMissing() ? listed : !one.isMissing() ? one : *answer;
    return {fault["Code"_L1].text, fault["Message"_L1].text};
}

bool isThrottling(const AwsFault &fault)
{
    static const QStringList codes{u"Throttling"_s,           u"ThrottlingException"_s, u"ThrottledException"_s, u"RequestThrottled"_s,
                                   u"RequestThrottledException"_s, u"RequestLimitExceeded"_s, u"TooManyRequestsException"_s, u"SlowDown"_s,
                                   u"PriorRequestNotComplete"_s, u"EC2ThrottledException"_s};
    return codes.contains(fault.code);
}

bool isStaleSession(const AwsFault &fault)
{
    static const QStringList codes{u"ExpiredToken"_s,         u"ExpiredTokenException"_s, u"RequestExpired"_s, u"AuthFailure"_s,
                                   u"InvalidClientTokenId"_s, u"UnrecognizedClientException"_s, u"SignatureDoesNotMatch"_s};
    return codes.contains(fault.code);
}

} // namespace csis::live
