// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/bootstrapresources.h"

#include "core/aws/projecttag.h"
#include "core/aws/roledocuments.h"
#include "core/aws/serviceroles.h"
#include "core/live/awstables.h"
#include "workers/cloud/lookups.h"
#include "workers/cloud/rolepolicies.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

QString percentEncoded(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

/// Gives each resource its address in tfmodules/aws_bootstrap. A plan drops the parts that do not exist.
class BootstrapSearch
{
public:
    BootstrapSearch(const AwsClient &client, const model::GlobalSettings &settings, QString runtime)
        : m_client(client), m_settings(settings), m_runtime(std::move(runtime))
    {
    }

    Result<void> role(const QString &name, const QString &purpose)
    {
        return findRole(m_client, name).and_then([&](const Role &existing) -> Result<void> {
            if (!isOurs(existing.tags))
                return {};
            addRole(name, purpose);
            return attachedPolicies(m_client, name).transform([&](const QStringList &arns) {
                for (const QString &arn : arns) {
                    if (existing.tags.contains(aws::policyMark(arn)))
                        found.append({u"aws_iam_role_policy_attachment"_s,
                                      u"access"_s,
                                      QString(name + u' ' + arn),
                                      {{u"id"_s, name}, {u"role"_s, name}, {u"policy_arn"_s, arn}},
                                      u"aws_iam_role.instance"_s});
                }
            });
        });
    }

    Result<void> bucket(const QString &name)
    {
        return bucketTags(m_client, name).transform([&](const live::AwsTags &tags) {
            if (!isOurs(tags))
                return;
            QJsonObject attributes{{u"id"_s, name}, {u"bucket"_s, name}};
            for (const QString &type :
                 {u"aws_s3_bucket_versioning"_s, u"aws_s3_bucket_public_access_block"_s})
                found.append({type, u"state"_s, name, attributes, u"aws_s3_bucket.state"_s});
            attributes.insert("force_destroy"_L1, false);
            found.append({u"aws_s3_bucket"_s, u"state"_s, name, attributes});
        });
    }

    Result<void> network(const QString &vpc, const QString &prefix, bool includesOlder)
    {
        const QueryParameters inVpc = ec2Filters({{u"vpc-id"_s, vpc}});
        const auto groups = describe(m_client, u"DescribeSecurityGroups"_s, "securityGroupInfo"_L1, inVpc);
        const auto endpoints = describe(m_client, u"DescribeVpcEndpoints"_s, "vpcEndpointSet"_L1, inVpc);
        if (!groups || !endpoints)
            return std::unexpected(groups ? endpoints.error() : groups.error());
        for (const live::Element &group : *groups) {
            if (isOurs(group["tagSet"_L1].tags()))
                found.append(
                    {u"aws_security_group"_s,
                     group["groupName"_L1].text.endsWith("-clients"_L1) ? u"clients"_s : u"endpoints"_s,
                     0,
                     {{u"id"_s, group["groupId"_L1].text}, {u"revoke_rules_on_delete"_s, false}}});
        }
        for (const live::Element &endpoint : *endpoints) {
            const live::AwsTags tags = endpoint["tagSet"_L1].tags();
            const QString service = endpoint["serviceName"_L1].text.section(u'.', -1);
            const bool isOlder = includesOlder && !tags.contains(aws::projectTag) &&
                                 tags.value(u"Name"_s) == prefix + u'-' + service;
            if ((!isOlder && !isOurs(tags)) || endpoint["state"_L1].text.toLower().startsWith("delet"_L1))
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
    bool isOurs(const live::AwsTags &tags) const
    {
        return aws::isOwn(m_settings, tags) && tags.value(aws::bootstrapTag) == m_runtime;
    }

    void addRole(const QString &name, const QString &purpose)
    {
        const QString label = purpose.isEmpty() ? u"instance"_s : u"service"_s;
        const QString role = u"aws_iam_role."_s + label;
        const auto attachment = [&](const QString &resource, const QString &policy) {
            const QString arn =
                u"arn:%1:iam::aws:policy/%2"_s.arg(live::partitionOf(m_client.region()), policy);
            found.append({u"aws_iam_role_policy_attachment"_s,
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
    const model::GlobalSettings &m_settings;
    QString m_runtime;
};

} // namespace

Result<QList<aws::BootstrapResource>> findBootstrapResources(const AwsClient &client,
                                                             const model::GlobalSettings &settings,
                                                             const model::AwsRuntime &runtime,
                                                             const aws::BootstrapInputs &needs,
                                                             bool includesOlder)
{
    BootstrapSearch search(client, settings, runtime.name);
    Result<void> status = vpcOfSubnet(client, needs.subnet).and_then([&](const QString &vpc) {
        return search.network(vpc, needs.name, includesOlder);
    });
    for (const QString &bucket : needs.stateBuckets)
        status = status.and_then([&] { return search.bucket(bucket); });
    return status.and_then([&] { return findBootstrapRoles(client, settings, runtime, needs); })
        .transform([&](const QList<aws::BootstrapResource> &roles) { return search.found + roles; });
}

Result<QList<aws::BootstrapResource>> findBootstrapRoles(const AwsClient &client,
                                                         const model::GlobalSettings &settings,
                                                         const model::AwsRuntime &runtime,
                                                         const aws::BootstrapInputs &needs)
{
    BootstrapSearch search(client, settings, runtime.name);
    Result<void> status;
    for (const QString &name : needs.instanceProfiles.keys())
        status = status.and_then([&] { return search.role(name, {}); });
    for (const QLatin1StringView purpose : {aws::backupsPurpose, aws::schedulesPurpose})
        status = status.and_then(
            [&] { return search.role(aws::serviceRoleName(settings, runtime, purpose), purpose); });
    return status.transform([&] { return search.found; });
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
