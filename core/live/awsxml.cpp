// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/awsxml.h"

#include "core/live/awselement.h"
#include "core/live/say.h"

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
    AwsKeys made{keys["AccessKeyId"_L1].text, keys["SecretAccessKey"_L1].text, keys["SessionToken"_L1].text, expiryOf(keys["Expiration"_L1].text)};
    if (made.id.isEmpty() || made.secret.isEmpty())
        return failure(u"aws.answer"_s, tr("the response has no credentials"));
    return made;
}

} // namespace csis::live
