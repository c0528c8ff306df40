// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/bootstrapsurvey.h"

#include "core/aws/instanceviews.h"
#include "core/aws/projecttag.h"
#include "core/base/remedies.h"
#include "core/model/singlefile.h"
#include "workers/cloud/say.h"
#include "workers/cloud/sharednetwork.h"

#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

QStringList borrowedNote(const SubnetNetwork &network, const aws::BootstrapInputs &needs)
{
    QStringList borrowed;
    for (const VpcEndpoint &endpoint : network.endpoints) {
        const bool isUsed =
            needs.interfaceEndpoints.contains(endpoint.service) ||
            (endpoint.service == "s3"_L1 && endpoint.routeTables.contains(network.routes.table));
        if (isUsed && endpoint.name != needs.name + u'-' + endpoint.service)
            borrowed.append(
                u"%1 (%2)"_s.arg(endpoint.id, endpoint.name.isEmpty() ? endpoint.service : endpoint.name));
    }
    if (borrowed.isEmpty() || network.routes.egress == Egress::Nat)
        return {};
    return {
        tr("This project uses endpoints that it did not create: %1. If their owner removes them, run `%2`.")
            .arg(borrowed.join(u", "_s), mention(Remedies::prepareAccount()))};
}

Result<void> dropExistingRoutes(const AwsClient &client, aws::BootstrapInputs &needs)
{
    if (needs.interfaceEndpoints.isEmpty())
        return {};
    const Result<SubnetNetwork> network = networkOfSubnet(client, needs.subnet);
    if (!network)
        return std::unexpected(network.error());
    if (network->routes.egress == Egress::Nat) {
        needs.interfaceEndpoints.clear();
        return {};
    }
    if (network->isSharedWith(needs.account)) {
        needs.interfaceEndpoints.clear();
        needs.unchecked.append(
            tr("the route to Systems Manager, because another account owns subnet %1").arg(needs.subnet));
        return {};
    }
    needs.s3RouteTables = {network->routes.table};
    const QStringList borrowed = borrowedNote(*network, needs);
    for (const VpcEndpoint &endpoint : network->endpoints) {
        if (endpoint.service == "s3"_L1 && endpoint.routeTables.contains(network->routes.table))
            needs.s3RouteTables.clear();
        needs.interfaceEndpoints.removeAll(endpoint.service);
    }
    const auto shared = sharedNetworkOf(client, *network, needs.project);
    if (!shared)
        return std::unexpected(shared.error());
    needs.sharedNetwork = *shared;
    needs.notes += borrowed;
    needs.notes.append(tr("Instances in %1 have no internet access without `internet: true`. Amazon Linux "
                          "installs packages through "
                          "the S3 endpoint; other distributions need a NAT gateway.")
                           .arg(needs.subnet));
    if (!needs.interfaceEndpoints.isEmpty())
        needs.notes.append(tr("AWS bills interface endpoints by the hour, and they carry the SSM traffic of "
                              "the whole VPC. An instance with `internet: true` needs none."));
    return {};
}

void keepServiceRole(const aws::BootstrapInputs &managed, aws::BootstrapInputs &kept, const QString &role,
                     const QString &user)
{
    if (!managed.serviceRoles.contains(role) || kept.serviceRoles.contains(role))
        return;
    kept.serviceRoles.insert(role, managed.serviceRoles.value(role));
    kept.notes.append(
        tr("The role %1 is kept, because the backups or the schedule of %2 need it.").arg(role, user));
}

// Fails if an instance or a security group still relies on the roles or the client group.
Result<void> checkUnused(const AwsClient &client, const aws::BootstrapInputs &managed,
                         aws::BootstrapInputs &kept, bool sharesEndpoints)
{
    const Result<QString> vpc = vpcOfSubnet(client, managed.subnet);
    const Result<QString> group = managed.clientGroup ? findClientGroup(client, managed) : QString();
    const auto instances = describeInstances(client);
    const auto groups = describe(client, u"DescribeSecurityGroups"_s, "securityGroupInfo"_L1, {});
    if (!vpc || !group)
        return std::unexpected(vpc ? group.error() : vpc.error());
    if (!instances || !groups)
        return std::unexpected(groups ? instances.error() : groups.error());
    const auto hasGroup = [&](const live::Element &list) {
        return !group->isEmpty() && std::ranges::any_of(list.children, [&](const live::Element &one) {
            return one["groupId"_L1].text == *group;
        });
    };
    QStringList users;
    QStringList neighbors;
    bool servesProjects = false;
    for (const live::Element &instance : *instances) {
        const QString profile = instance["iamInstanceProfile"_L1]["arn"_L1].text.section(u'/', -1);
        if (instance["instanceState"_L1]["name"_L1].text == "terminated"_L1)
            continue;
        const live::AwsTags tags = instance["tagSet"_L1].tags();
        keepServiceRole(managed, kept, tags.value(u"csis_schedule"_s), instance["instanceId"_L1].text);
        servesProjects |= instance["vpcId"_L1].text == *vpc && tags.contains(aws::projectTag);
        if (managed.instanceProfiles.contains(profile) || hasGroup(instance["groupSet"_L1]))
            users.append(instance["instanceId"_L1].text);
        else if (instance["vpcId"_L1].text == *vpc)
            neighbors.append(instance["instanceId"_L1].text);
    }
    for (const live::Element &other : *groups) {
        if (std::ranges::any_of(other["ipPermissions"_L1].children,
                                [&](const live::Element &rule) { return hasGroup(rule["groups"_L1]); }))
            users.append(other["groupId"_L1].text);
    }
    if (!users.isEmpty())
        return failure(
            u"bootstrap.in-use"_s,
            tr("The instance profile or the security group is still used by %1. Remove the project's "
               "instances and file systems first.")
                .arg(users.join(u", "_s)));
    if (neighbors.isEmpty() || (managed.interfaceEndpoints + managed.s3RouteTables).isEmpty())
        return {};
    if (sharesEndpoints && servesProjects) {
        kept.interfaceEndpoints = managed.interfaceEndpoints;
        kept.s3RouteTables = managed.s3RouteTables;
        kept.notes.append(tr("The endpoints are kept, because another project has instances in %1. `%2` "
                             "removes them anyway.")
                              .arg(*vpc, mention(Remedies::undoPreparation())));
        return {};
    }
    kept.notes.append(
        tr("Other instances in %1 may rely on the endpoints for SSM and S3: %2. If they belong to "
           "another project, run its bootstrap afterward.")
            .arg(*vpc, neighbors.join(u", "_s)));
    return {};
}

} // namespace

Result<QStringList> noteOnBorrowedEndpoints(const AwsClient &client, const aws::BootstrapInputs &needs)
{
    if (needs.interfaceEndpoints.isEmpty())
        return QStringList();
    return networkOfSubnet(client, needs.subnet).transform([&](const SubnetNetwork &network) {
        return borrowedNote(network, needs);
    });
}

Result<void> dropExistingBuckets(const AwsClient &client, aws::BootstrapInputs &needs)
{
    for (const QString &bucket : std::exchange(needs.stateBuckets, {})) {
        if (bucket.startsWith(model::placeholderBucketPrefix))
            return failure(u"aws.placeholder-bucket"_s,
                           tr("The state bucket's name %1 is a placeholder that S3 does not accept. Choose a "
                              "name of your own for `bucket`.")
                               .arg(bucket));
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

Result<void> dropExistingServiceRoles(const AwsClient &client, aws::BootstrapInputs &needs)
{
    for (const QString &name : needs.serviceRoles.keys()) {
        const Result<bool> exists = roleExists(client, name);
        if (!exists)
            return std::unexpected(exists.error());
        if (*exists)
            needs.serviceRoles.remove(name);
    }
    return {};
}

Result<QStringList> usersOfEndpoints(const AwsClient &client, const QString &subnet)
{
    return vpcOfSubnet(client, subnet)
        .and_then(
            [&](const QString &vpc) { return describeInstances(client, ec2Filters({{u"vpc-id"_s, vpc}})); })
        .transform([](const QList<live::Element> &instances) {
            QStringList ids;
            for (const live::Element &instance : instances) {
                if (instance["instanceState"_L1]["name"_L1].text != "terminated"_L1 &&
                    !instance["tagSet"_L1].tags().contains(aws::internetTag))
                    ids.append(instance["instanceId"_L1].text);
            }
            return ids;
        });
}

Result<bool> roleExists(const AwsClient &client, const QString &name)
{
    const auto found = client.ask({u"iam"_s, u"GetRole"_s, {{u"RoleName"_s, name}}});
    if (!found && found.error().code != "NoSuchEntity"_L1)
        return std::unexpected(found.error());
    return found.has_value();
}

Result<aws::BootstrapInputs> findKept(const AwsClient &client, const aws::BootstrapInputs &managed,
                                      bool sharesEndpoints)
{
    aws::BootstrapInputs kept{.name = managed.name,
                              .account = managed.account,
                              .subnet = managed.subnet,
                              .project = managed.project};
    const auto volumes = managed.serviceRoles.isEmpty() ? QList<live::Resource>() : client.volumesNamed({});
    if (!volumes)
        return std::unexpected(volumes.error());
    for (const live::Resource &volume : *volumes)
        keepServiceRole(managed, kept, volume.tags.value(u"csis_backup"_s).section(u'/', 0, 0), volume.id);
    for (const QString &bucket : managed.stateBuckets) {
        const auto listing =
            client
                .get(u"s3"_s,
                     QString::fromLatin1(QUrl::toPercentEncoding(bucket)) + u"?max-keys=1&versions="_s)
                .and_then([](const QByteArray &body) { return live::parse(body, "ListVersionsResult"_L1); });
        if (!listing && listing.error().code != "NoSuchBucket"_L1)
            return std::unexpected(listing.error());
        if (listing && !((*listing)["Version"_L1].isMissing() && (*listing)["DeleteMarker"_L1].isMissing()))
            kept.stateBuckets.append(bucket);
    }
    return checkUnused(client, managed, kept, sharesEndpoints).transform([&] { return kept; });
}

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
    for (const auto drop :
         {dropExistingBuckets, dropExistingProfiles, dropExistingServiceRoles, dropExistingRoutes}) {
        if (const Result<void> status = drop(client, needs); !status)
            return std::unexpected(status.error());
    }
    return findClientGroup(client, needs).transform([&](const QString &group) {
        needs.clientGroup = needs.clientGroup && group.isEmpty();
        return needs;
    });
}

} // namespace csis::cloud
