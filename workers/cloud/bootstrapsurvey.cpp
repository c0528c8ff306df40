// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/bootstrapsurvey.h"

#include "workers/cloud/lookups.h"
#include "workers/cloud/say.h"

#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

Result<QString> vpcOfSubnet(const AwsClient &client, const QString &subnet)
{
    return describe(client, u"DescribeSubnets"_s, "subnetSet"_L1, {{u"SubnetId.1"_s, subnet}})
        .transform([](const QList<live::Element> &found) { return found.value(0)["vpcId"_L1].text; });
}

Result<void> dropExistingBuckets(const AwsClient &client, aws::BootstrapInputs &needs)
{
    for (const QString &bucket : std::exchange(needs.stateBuckets, {})) {
        const auto found =
            client.get(u"s3"_s, QString::fromLatin1(QUrl::toPercentEncoding(bucket)) + u"?location="_s);
        if (!found && found.error().code == "NoSuchBucket"_L1)
            needs.stateBuckets.append(bucket);
        else if (!found)
            return failure(found.error().id, tr("Cannot access the state bucket (%1). If another account "
                                                "owns that name, choose a different one.")
                                                 .arg(found.error().message));
    }
    return {};
}

Result<void> dropExistingProfiles(const AwsClient &client, aws::BootstrapInputs &needs)
{
    for (const QString &name : needs.instanceProfiles.keys()) {
        const auto found =
            client.ask({u"iam"_s, u"GetInstanceProfile"_s, {{u"InstanceProfileName"_s, name}}});
        if (found)
            needs.instanceProfiles.remove(name);
        else if (found.error().code != "NoSuchEntity"_L1)
            return std::unexpected(found.error());
    }
    return {};
}

Result<void> dropExistingRoutes(const AwsClient &client, aws::BootstrapInputs &needs)
{
    if (needs.interfaceEndpoints.isEmpty())
        return {};
    const Result<QString> vpc = vpcOfSubnet(client, needs.subnet);
    if (!vpc)
        return std::unexpected(vpc.error());
    const QueryParameters inVpc = ec2Filters({{u"vpc-id"_s, *vpc}});
    const auto tables = describe(client, u"DescribeRouteTables"_s, "routeTableSet"_L1, inVpc);
    const auto endpoints = describe(client, u"DescribeVpcEndpoints"_s, "vpcEndpointSet"_L1, inVpc);
    if (!tables || !endpoints)
        return std::unexpected(tables ? endpoints.error() : tables.error());
    const SubnetRoutes routes = routesOf(*tables, needs.subnet);
    if (routes.egress == Egress::Nat) {
        needs.interfaceEndpoints.clear();
        return {};
    }
    needs.s3RouteTables = {routes.table};
    for (const live::Element &endpoint : *endpoints) {
        const QString state = endpoint["state"_L1].text.toLower();
        if (state != "available"_L1 && state != "pending"_L1)
            continue;
        const QString service = endpoint["serviceName"_L1].text.section(u'.', -1);
        needs.interfaceEndpoints.removeAll(service);
        if (service == "s3"_L1 && std::ranges::contains(endpoint["routeTableIdSet"_L1].children, routes.table,
                                                        &live::Element::text))
            needs.s3RouteTables.clear();
    }
    needs.notes.append(tr("Instances in %1 have no internet access. Amazon Linux installs packages through "
                          "the S3 endpoint; other distributions need a NAT gateway.")
                           .arg(needs.subnet));
    if (!needs.interfaceEndpoints.isEmpty())
        needs.notes.append(tr("AWS bills interface endpoints by the hour, and they carry the SSM traffic of "
                              "the whole VPC. Use --no-endpoints to skip them."));
    return {};
}

} // namespace

Result<QString> findClientGroup(const AwsClient &client, const aws::BootstrapInputs &inputs)
{
    return vpcOfSubnet(client, inputs.subnet)
        .and_then([&](const QString &vpc) {
            return describe(client, u"DescribeSecurityGroups"_s, "securityGroupInfo"_L1,
                            ec2Filters({{u"vpc-id"_s, vpc}, {u"group-name"_s, inputs.name + u"-clients"_s}}));
        })
        .transform([](const QList<live::Element> &found) { return found.value(0)["groupId"_L1].text; });
}

Result<aws::BootstrapInputs> findMissing(const AwsClient &client, aws::BootstrapInputs needs)
{
    for (const auto drop : {dropExistingBuckets, dropExistingProfiles, dropExistingRoutes}) {
        if (const Result<void> status = drop(client, needs); !status)
            return std::unexpected(status.error());
    }
    return findClientGroup(client, needs).transform([&](const QString &group) {
        needs.clientGroup = needs.clientGroup && group.isEmpty();
        return needs;
    });
}

} // namespace csis::cloud
