// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/bootstrapresources.h"

#include "core/aws/projecttag.h"
#include "core/aws/recordedsettings.h"
#include "core/aws/roledocuments.h"
#include "core/aws/serviceroles.h"
#include "core/base/settingchange.h"
#include "core/live/awstables.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/cloud/lookups.h"
#include "workers/cloud/rolepolicies.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

constexpr QLatin1StringView attachmentType{"aws_iam_role_policy_attachment"};

// An earlier version attached this policy in place of the narrow one. Beside that, it is somebody else's
// choice.
bool isEarlierAgentPolicy(const QString &arn, const QStringList &attached)
{
    return arn.endsWith("/AmazonSSMManagedInstanceCore"_L1) &&
           attached.filter(u"/AmazonSSMManagedEC2InstanceDefaultPolicy"_s).isEmpty();
}

QString percentEncoded(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

/// Gives each resource its address in tfmodules/aws_bootstrap. A plan drops the parts that do not exist.
class BootstrapSearch
{
public:
    BootstrapSearch(const AwsClient &client, const AccountSearch &search) : m_client(client), m_search(search)
    {
    }

    /// The names under a key of the record, and the keys of a resource in the state that was left.
    QStringList knownNames(const QString &setting, const QString &type, const QString &name) const
    {
        QStringList names = entriesOfListValue(m_search.recorded.settings.value(setting));
        names.removeIf(aws::hasEncryptedPart);
        for (const StateInstance &instance : leftOf(type, name))
            names.append(instance.index.toString());
        return names;
    }

    Result<void> role(const QString &name, const QString &purpose)
    {
        return findRole(m_client, name).and_then([&](const Role &existing) -> Result<void> {
            if (!existing.exists || !isOurs(existing.tags, u"aws_iam_role"_s, name))
                return {};
            addRole(name, purpose);
            return attachedPolicies(m_client, name).transform([&](const QStringList &arns) {
                for (const QString &arn : arns) {
                    const QJsonObject attributes{{u"id"_s, name}, {u"role"_s, name}, {u"policy_arn"_s, arn}};
                    const QString role = u"aws_iam_role.instance"_s;
                    if (existing.tags.contains(aws::policyMark(arn)) || wasAttached(u"access"_s, name, arn))
                        found.append(
                            {attachmentType, u"access"_s, QString(name + u' ' + arn), attributes, role});
                    else if (wasAttached(u"instance"_s, name, arn) || isEarlierAgentPolicy(arn, arns))
                        found.append({attachmentType, u"instance"_s, name, attributes, role});
                }
            });
        });
    }

    // The everyday policy may not read the tags, and could not change the bucket either.
    Result<void> bucket(const QString &name)
    {
        const Result<live::AwsTags> tags = bucketTags(m_client, name);
        if (!tags && (m_search.isForRemoval || tags.error().code != "AccessDenied"_L1))
            return std::unexpected(tags.error());
        if (!tags)
            return {};
        // A missing bucket has no tags either.
        aws::BootstrapInputs missing{.stateBuckets = tags->isEmpty() ? QStringList{name} : QStringList()};
        return dropExistingBuckets(m_client, missing).transform([&] {
            // One that the project had stays in the state, so that the gate asks before it is created empty.
            if (missing.stateBuckets.isEmpty() ? !isOurs(*tags, u"aws_s3_bucket"_s, name) : !isLost(name))
                return;
            QJsonObject attributes{{u"id"_s, name}, {u"bucket"_s, name}};
            for (const QString &type :
                 {u"aws_s3_bucket_versioning"_s, u"aws_s3_bucket_public_access_block"_s})
                found.append({type, u"state"_s, name, attributes, u"aws_s3_bucket.state"_s});
            attributes.insert("force_destroy"_L1, false);
            found.append({u"aws_s3_bucket"_s, u"state"_s, name, attributes});
        });
    }

    // What the project has left in another VPC is still billed. The resources in `vpc` come last, and so win.
    Result<void> network(const QString &vpc)
    {
        auto groups = describe(m_client, u"DescribeSecurityGroups"_s, "securityGroupInfo"_L1, {});
        auto endpoints = describe(m_client, u"DescribeVpcEndpoints"_s, "vpcEndpointSet"_L1, {});
        if (!groups || !endpoints)
            return std::unexpected(groups ? endpoints.error() : groups.error());
        const auto isElsewhere = [&](const live::Element &one) { return one["vpcId"_L1].text != vpc; };
        std::ranges::stable_partition(*groups, isElsewhere);
        std::ranges::stable_partition(*endpoints, isElsewhere);
        for (const live::Element &group : std::as_const(*groups)) {
            if (isOurs(group["tagSet"_L1].tags(), u"aws_security_group"_s, group["groupId"_L1].text))
                found.append(
                    {u"aws_security_group"_s,
                     group["groupName"_L1].text.endsWith("-clients"_L1) ? u"clients"_s : u"endpoints"_s,
                     0,
                     {{u"id"_s, group["groupId"_L1].text}, {u"revoke_rules_on_delete"_s, false}}});
        }
        for (const live::Element &endpoint : std::as_const(*endpoints)) {
            const live::AwsTags tags = endpoint["tagSet"_L1].tags();
            const QString service = endpoint["serviceName"_L1].text.section(u'.', -1);
            const bool isOlder = m_search.isForRemoval && !isElsewhere(endpoint) &&
                                 !tags.contains(aws::projectTag) &&
                                 tags.value(u"Name"_s) == m_search.needs.name + u'-' + service;
            if ((!isOlder && !isOurs(tags, u"aws_vpc_endpoint"_s, endpoint["vpcEndpointId"_L1].text)) ||
                endpoint["state"_L1].text.toLower().startsWith("delet"_L1))
                continue;
            const QJsonObject id{{u"id"_s, endpoint["vpcEndpointId"_L1].text}};
            if (service == "s3"_L1)
                found.append(
                    {u"aws_vpc_endpoint"_s, service, endpoint["routeTableIdSet"_L1]["item"_L1].text, id});
            else
                found.append(
                    {u"aws_vpc_endpoint"_s, u"interface"_s, service, id, u"aws_security_group.endpoints"_s});
        }
        return {};
    }

    QList<aws::BootstrapResource> found;

private:
    /// Without a name, of all resources of that type.
    QList<StateInstance> leftOf(const QString &type, const QString &name = {}) const
    {
        QList<StateInstance> instances;
        for (const StateResource &resource : m_search.left.resources) {
            if (resource.isManaged && resource.type == type && (name.isEmpty() || resource.name == name))
                instances += resource.instances;
        }
        return instances;
    }

    bool isLost(const QString &bucket) const
    {
        const meta::PreparedAccount &recorded = m_search.recorded;
        return !m_search.isForRemoval && m_search.needs.stateBuckets.contains(bucket) &&
               entriesOfListValue(recorded.settings.value(u"state"_s)).contains(bucket) &&
               !recorded.unmanaged.contains(bucket);
    }

    bool wasAttached(const QString &resource, const QString &role, const QString &arn) const
    {
        return std::ranges::any_of(leftOf(attachmentType, resource), [&](const StateInstance &one) {
            return one.attributes["role"_L1] == role && one.attributes["policy_arn"_L1] == arn;
        });
    }

    bool isOurs(const live::AwsTags &tags, const QString &type, const QString &id) const
    {
        if (aws::isOwn(m_search.settings, tags) && tags.value(aws::bootstrapTag) == m_search.runtime.name)
            return true;
        return !aws::isForeign(m_search.settings, tags) &&
               std::ranges::any_of(leftOf(type),
                                   [&](const StateInstance &one) { return one.attributes["id"_L1] == id; });
    }

    void addRole(const QString &name, const QString &purpose)
    {
        const QString label = purpose.isEmpty() ? u"instance"_s : u"service"_s;
        const QString role = u"aws_iam_role."_s + label;
        const auto attachment = [&](const QString &resource, const QString &policy) {
            const QString arn =
                u"arn:%1:iam::aws:policy/%2"_s.arg(live::partitionOf(m_client.region()), policy);
            found.append({attachmentType,
                          resource,
                          name,
                          {{u"id"_s, name}, {u"role"_s, name}, {u"policy_arn"_s, arn}},
                          role});
        };
        const auto inlinePolicy = [&](const QString &resource) {
            found.append({u"aws_iam_role_policy"_s,
                          resource,
                          name,
                          {{u"id"_s, u"%1:csis-%2"_s.arg(name, resource)}},
                          role});
        };
        found.append(
            {u"aws_iam_role"_s, label, name, {{u"id"_s, name}, {u"force_detach_policies"_s, false}}});
        if (purpose == aws::backupsPurpose) {
            attachment(purpose, u"service-role/AWSDataLifecycleManagerServiceRole"_s);
        } else if (purpose == aws::schedulesPurpose) {
            inlinePolicy(purpose);
        } else {
            attachment(label, u"AmazonSSMManagedEC2InstanceDefaultPolicy"_s);
            inlinePolicy(u"parameters"_s);
            inlinePolicy(u"buckets"_s);
            inlinePolicy(u"access"_s);
            found.append({u"aws_iam_instance_profile"_s, label, name, {{u"id"_s, name}}, role});
        }
    }

    const AwsClient &m_client;
    const AccountSearch &m_search;
};

} // namespace

Result<QList<aws::BootstrapResource>> findBootstrapResources(const AwsClient &client,
                                                             const AccountSearch &search)
{
    BootstrapSearch finder(client, search);
    QStringList buckets =
        search.needs.stateBuckets + finder.knownNames(u"state"_s, u"aws_s3_bucket"_s, u"state"_s);
    buckets.removeDuplicates();
    QMap<QString, QString> roles; // each with its purpose, unless it is for instances
    for (const QString &name : search.needs.instanceProfiles.keys() +
                                   finder.knownNames(u"instance_profile"_s, u"aws_iam_role"_s, u"instance"_s))
        roles.insert(name, {});
    for (const QString &name : finder.knownNames(u"backup"_s, u"aws_iam_role"_s, u"service"_s) +
                                   finder.knownNames(u"schedule"_s, {}, {}))
        roles.insert(name, name.section(u'-', -1));
    for (const QLatin1StringView purpose : {aws::backupsPurpose, aws::schedulesPurpose})
        roles.insert(aws::serviceRoleName(search.settings, search.runtime, purpose), purpose);

    Result<void> status = vpcOfSubnet(client, search.needs.subnet)
                              .and_then(std::bind_front(&BootstrapSearch::network, &finder));
    for (const QString &bucket : std::as_const(buckets))
        status = status.and_then([&] { return finder.bucket(bucket); });
    for (const auto &[name, purpose] : roles.asKeyValueRange())
        status = status.and_then([&] { return finder.role(name, purpose); });
    return status.transform([&] { return finder.found; });
}

Result<live::AwsTags> bucketTags(const AwsClient &client, const QString &bucket)
{
    const Result<QByteArray> body = client.get(u"s3"_s, percentEncoded(bucket) + u"?tagging="_s);
    if (!body && (body.error().code == "NoSuchBucket"_L1 || body.error().code == "NoSuchTagSet"_L1))
        return live::AwsTags();
    return body.and_then(live::readBucketTags);
}

Result<QString> otherKeyIn(const AwsClient &client, const QString &bucket, const QStringList &keys)
{
    // Each page starts after the last key of the one before, so there is at most one for each key.
    QString last;
    for (qsizetype page = 0; page <= keys.size(); ++page) {
        const QString marker = last.isEmpty() ? QString() : u"key-marker=%1&"_s.arg(percentEncoded(last));
        const auto listing =
            client.get(u"s3"_s, u"%1?%2versions="_s.arg(percentEncoded(bucket), marker))
                .and_then([](const QByteArray &body) { return live::parse(body, "ListVersionsResult"_L1); });
        if (!listing)
            return std::unexpected(listing.error());
        for (const live::Element &version : listing->children) {
            const QString &key = version["Key"_L1].text;
            if (!key.isEmpty() && !keys.contains(key))
                return key;
            last = std::max(last, key);
        }
        if ((*listing)["IsTruncated"_L1].text.toLower() != "true"_L1)
            return QString();
    }
    return last;
}

} // namespace csis::cloud
