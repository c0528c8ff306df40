// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/obstacles.h"

#include "workers/cloud/lookups.h"
#include "workers/cloud/rolepolicies.h"

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

using Obstacles = QList<live::Obstacle>;

Result<Obstacles> dnsObstacles(const AwsClient &client, const QString &vpc)
{
    using enum live::Obstacle::Kind;
    Obstacles found;
    for (const auto &[attribute, kind] : {std::pair("enableDnsSupport"_L1, DnsResolution),
                                          std::pair("enableDnsHostnames"_L1, DnsHostnames)}) {
        const Result<live::Element> answer = client.query(
            {u"ec2"_s, u"DescribeVpcAttribute"_s, {{u"VpcId"_s, vpc}, {u"Attribute"_s, attribute}}});
        if (!answer)
            return std::unexpected(answer.error());
        if ((*answer)[attribute]["value"_L1].text.toLower() != "true"_L1)
            found.append({kind, vpc, {}});
    }
    return found;
}

} // namespace

Result<Obstacles> networkObstacles(const AwsClient &client, const aws::BootstrapInputs &needs)
{
    if (needs.subnet.isEmpty() || (!needs.usesEfs && needs.interfaceEndpoints.isEmpty()))
        return {};
    const Result<SubnetNetwork> network = networkOfSubnet(client, needs.subnet);
    if (!network)
        return std::unexpected(network.error());
    Obstacles withoutPrivateDns;
    QStringList resolved;
    for (const VpcEndpoint &endpoint : network->endpoints) {
        if (network->routes.egress == Egress::Nat || !needs.interfaceEndpoints.contains(endpoint.service))
            continue;
        if (endpoint.hasPrivateDns)
            resolved.append(endpoint.service);
        else
            withoutPrivateDns.append({live::Obstacle::Kind::PrivateDns, endpoint.id, endpoint.service});
    }
    withoutPrivateDns.removeIf([&](const live::Obstacle &one) { return resolved.contains(one.detail); });
    if (!needs.usesEfs && resolved.isEmpty() && withoutPrivateDns.isEmpty())
        return {};
    return dnsObstacles(client, network->vpc).transform([&](const Obstacles &dns) {
        return dns + withoutPrivateDns;
    });
}

Result<Obstacles> roleObstacles(const AwsClient &client, const aws::BootstrapInputs &needs)
{
    static const QStringList broadPolicies{u"AmazonSSMManagedInstanceCore"_s, u"AmazonEC2RoleforSSM"_s,
                                           u"AmazonSSMReadOnlyAccess"_s, u"AmazonSSMFullAccess"_s};
    Obstacles found;
    for (const QString &name : needs.instanceProfiles.keys()) {
        const Result<live::Element> profile =
            client.query({u"iam"_s, u"GetInstanceProfile"_s, {{u"InstanceProfileName"_s, name}}});
        if (!profile && profile.error().code != "NoSuchEntity"_L1)
            return std::unexpected(profile.error());
        const QString role = profile ? (*profile)["GetInstanceProfileResult"_L1]["InstanceProfile"_L1]
                                                 ["Roles"_L1]["member"_L1]["RoleName"_L1]
                                                     .text
                                     : QString();
        if (role.isEmpty())
            continue;
        const Result<QStringList> attached = attachedPolicies(client, role);
        if (!attached)
            return std::unexpected(attached.error());
        for (const QString &arn : *attached) {
            if (broadPolicies.contains(arn.section(u'/', -1)))
                found.append({live::Obstacle::Kind::ReadsAllParameters, role, arn});
        }
    }
    return found;
}

} // namespace csis::cloud
