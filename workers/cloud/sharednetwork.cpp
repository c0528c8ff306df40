// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/sharednetwork.h"

#include "core/aws/projecttag.h"
#include "workers/cloud/requests.h"
#include "workers/cloud/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

/// An instance, a function or a container of somebody else.
struct Neighbor
{
    QString name;
    QStringList subnets;
};

Result<QList<Neighbor>> neighborsIn(const AwsClient &client, const QueryParameters &inVpc,
                                    const QString &project)
{
    const auto instances = describeInstances(client, inVpc);
    const auto interfaces = describe(client, u"DescribeNetworkInterfaces"_s, "networkInterfaceSet"_L1, inVpc);
    if (!instances || !interfaces)
        return std::unexpected(instances ? interfaces.error() : instances.error());
    QList<Neighbor> neighbors;
    for (const live::Element &instance : *instances) {
        const live::AwsTags tags = instance["tagSet"_L1].tags();
        if (instance["instanceState"_L1]["name"_L1].text == "terminated"_L1 ||
            tags.value(aws::projectTag) == aws::projectTagValue(project))
            continue;
        const QString &id = instance["instanceId"_L1].text;
        neighbors.append(
            {tags.contains(u"Name"_s) ? u"%1 (%2)"_s.arg(id, tags.value(u"Name"_s).simplified()) : id,
             {instance["subnetId"_L1].text}});
        for (const live::Element &attached : instance["networkInterfaceSet"_L1].children)
            neighbors.last().subnets.append(attached["subnetId"_L1].text);
    }
    for (const live::Element &one : *interfaces) {
        if (one["interfaceType"_L1].text == "lambda"_L1 || one["description"_L1].text.contains(":ecs:"_L1))
            neighbors.append({one["networkInterfaceId"_L1].text, {one["subnetId"_L1].text}});
    }
    return neighbors;
}

} // namespace

Result<QMap<QString, QString>> sharedNetworkOf(const AwsClient &client, const SubnetNetwork &network,
                                               const QString &project)
{
    const QString &table = network.routes.table;
    const bool addsRoute = std::ranges::none_of(network.endpoints, [&](const VpcEndpoint &one) {
        return one.service == "s3"_L1 && one.routeTables.contains(table);
    });
    const bool addsNames = !std::ranges::contains(network.endpoints, u"ssm"_s, &VpcEndpoint::service) ||
                           !std::ranges::contains(network.endpoints, u"ssmmessages"_s, &VpcEndpoint::service);
    QMap<QString, QString> shared;
    if (network.routes.egress == Egress::Nat || (!addsRoute && !addsNames))
        return shared;
    const QueryParameters inVpc = ec2Filters({{u"vpc-id"_s, network.vpc}});
    const auto tables = describe(client, u"DescribeRouteTables"_s, "routeTableSet"_L1, inVpc);
    const auto neighbors = neighborsIn(client, inVpc, project);
    if (!tables || !neighbors)
        return std::unexpected(tables ? neighbors.error() : tables.error());
    QStringList all;
    QStringList routed;
    for (const Neighbor &one : *neighbors) {
        all.append(one.name);
        if (std::ranges::any_of(
                one.subnets, [&](const QString &subnet) { return routesOf(*tables, subnet).table == table; }))
            routed.append(one.name);
    }
    if (addsRoute && !routed.isEmpty())
        shared.insert(table,
                      tr("The S3 endpoint would change the route table %1, which others use: %2. Their open "
                         "connections to S3 would break, and bucket policies that allow their public "
                         "addresses would no longer match.")
                          .arg(table, routed.join(u", "_s)));
    if (addsNames && !all.isEmpty())
        shared.insert(network.vpc,
                      tr("The SSM endpoints would carry the Systems Manager traffic of all of %1, "
                         "which others use: %2.")
                          .arg(network.vpc, all.join(u", "_s)));
    return shared;
}

} // namespace csis::cloud
