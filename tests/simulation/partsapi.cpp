// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/partsapi.h"

#include "tests/simulation/account.h"

#include <QUrlQuery>

using namespace Qt::StringLiterals;

namespace csis::test {
namespace {

QJsonObject resourceWhere(const QString &type, const QString &attribute, const QString &value)
{
    for (const QJsonObject &one : SimulatedAccount().all(type)) {
        if (one[attribute] == value)
            return one;
    }
    return {};
}

Reply jsonIfExists(const QJsonObject &resource, const QJsonObject &body)
{
    return resource.isEmpty() ? Reply{404, R"({"__type": "ResourceNotFoundException"})"}
                              : Reply{200, QJsonDocument(body).toJson()};
}

Reply scheduleReply(const QString &name)
{
    const QJsonObject one = resourceWhere(u"aws_scheduler_schedule"_s, u"name"_s, name);
    const QJsonValue target = one[u"target"][0];
    return jsonIfExists(one, {{u"State"_s, one[u"state"]},
                              {u"ScheduleExpression"_s, one[u"schedule_expression"]},
                              {u"ScheduleExpressionTimezone"_s, one[u"schedule_expression_timezone"]},
                              {u"Target"_s, QJsonObject{{u"Arn"_s, target[u"arn"]},
                                                        {u"RoleArn"_s, target[u"role_arn"]},
                                                        {u"Input"_s, target[u"input"]}}}});
}

Reply backupPolicyReply(const QString &id)
{
    const QJsonObject one = SimulatedAccount().find(u"aws_dlm_lifecycle_policy"_s, id);
    const QJsonValue details = one[u"policy_details"][0];
    const QJsonValue create = details[u"schedule"][0][u"create_rule"][0];
    const QJsonObject schedule{
        {u"CreateRule"_s, QJsonObject{{u"Interval"_s, create[u"interval"]},
                                      {u"CronExpression"_s, create[u"cron_expression"]}}},
        {u"RetainRule"_s,
         QJsonObject{{u"Interval"_s, details[u"schedule"][0][u"retain_rule"][0][u"interval"]}}}};
    const QJsonObject policy{
        {u"State"_s, one[u"state"]},
        {u"ExecutionRoleArn"_s, one[u"execution_role_arn"]},
        {u"Tags"_s, one[u"tags"]},
        {u"PolicyDetails"_s,
         QJsonObject{{u"TargetTags"_s, simulatedTagList({{u"tags"_s, details[u"target_tags"]}})},
                     {u"Schedules"_s, QJsonArray{schedule}}}}};
    return jsonIfExists(one, {{u"Policy"_s, policy}});
}

// `path` is what follows the version of the API.
std::optional<Reply> efsReply(const QStringList &path, const QUrlQuery &query)
{
    const SimulatedAccount account;
    if (path == QStringList{u"access-points"_s} || path == QStringList{u"mount-targets"_s}) {
        const bool isPoint = path.first() == "access-points"_L1;
        const QJsonObject one =
            account.find(isPoint ? u"aws_efs_access_point"_s : u"aws_efs_mount_target"_s,
                         query.queryItemValue(isPoint ? u"AccessPointId"_s : u"MountTargetId"_s));
        const QJsonObject entry{{u"LifeCycleState"_s, u"available"_s}, {u"Tags"_s, simulatedTagList(one)}};
        return jsonIfExists(one, {{isPoint ? u"AccessPoints"_s : u"MountTargets"_s, QJsonArray{entry}}});
    }
    const QString id = path.value(1);
    const QString setting = path.value(2);
    if (setting == "security-groups"_L1) {
        const QJsonObject one = account.find(u"aws_efs_mount_target"_s, id);
        return jsonIfExists(one, {{u"SecurityGroups"_s, one[u"security_groups"]}});
    }
    if (setting == "backup-policy"_L1) {
        const QJsonObject one = resourceWhere(u"aws_efs_backup_policy"_s, u"file_system_id"_s, id);
        return jsonIfExists(
            one, {{u"BackupPolicy"_s, QJsonObject{{u"Status"_s, one[u"backup_policy"][0][u"status"]}}}});
    }
    if (setting == "policy"_L1) {
        const QJsonObject one = resourceWhere(u"aws_efs_file_system_policy"_s, u"file_system_id"_s, id);
        return jsonIfExists(one, {{u"Policy"_s, one[u"policy"]}});
    }
    if (setting != "lifecycle-configuration"_L1)
        return std::nullopt;
    QJsonArray policies;
    for (const QJsonValue one :
         account.find(u"aws_efs_file_system"_s, id).value(u"lifecycle_policy").toArray())
        policies.append(QJsonObject{{u"TransitionToIA"_s, one[u"transition_to_ia"]},
                                    {u"TransitionToArchive"_s, one[u"transition_to_archive"]}});
    return Reply{200, QJsonDocument(QJsonObject{{u"LifecyclePolicies"_s, policies}}).toJson()};
}

QString element(const char *name, const QString &content)
{
    return u"<%1>%2</%1>"_s.arg(QLatin1StringView(name), content);
}

QString element(const char *name, const QJsonValue &value)
{
    return element(name, value.toVariant().toString());
}

QString taggingOf(const QJsonObject &resource)
{
    QString xml;
    for (const QJsonValue tag : simulatedTagList(resource))
        xml += element("Tag", element("Key", tag[u"Key"]) +
                                  element("Value", tag[u"Value"].toString().toHtmlEscaped()));
    return element("TagSet", xml);
}

QString lifecycleOf(const QJsonObject &configuration)
{
    QString xml;
    for (const QJsonValue rule : configuration[u"rule"].toArray())
        xml += element(
            "Rule",
            element("ID", rule[u"id"]) + element("Status", rule[u"status"]) +
                element("Filter", element("Prefix", rule[u"filter"][0][u"prefix"])) +
                element("Transition", element("Days", rule[u"transition"][0][u"days"]) +
                                          element("StorageClass", rule[u"transition"][0][u"storage_class"])) +
                element("Expiration", element("Days", rule[u"expiration"][0][u"days"])) +
                element("NoncurrentVersionExpiration",
                        element("NoncurrentDays",
                                rule[u"noncurrent_version_expiration"][0][u"noncurrent_days"])));
    return xml;
}

std::optional<Reply> bucketReply(const QString &bucket, const QString &key, const QString &setting)
{
    const auto xmlIfExists = [](const QJsonObject &resource, const QString &xml, const char *absent) {
        return resource.isEmpty()
                   ? Reply{404, element("Error", element("Code", QString::fromLatin1(absent))).toUtf8()}
                   : Reply{200, element("Result", xml).toUtf8()};
    };
    const auto part = [&](const QString &type) { return resourceWhere(type, u"bucket"_s, bucket); };
    const QJsonObject whole = part(u"aws_s3_bucket"_s);
    if (setting == "tagging="_L1 && !key.isEmpty()) {
        const QJsonObject object = resourceWhere(u"aws_s3_object"_s, u"key"_s, key);
        return xmlIfExists(object, taggingOf(object), "NoSuchKey");
    }
    if (setting == "tagging="_L1)
        return xmlIfExists(whole, taggingOf(whole), "NoSuchBucket");
    if (setting == "versioning="_L1) {
        const QJsonValue status =
            part(u"aws_s3_bucket_versioning"_s).value(u"versioning_configuration")[0][u"status"];
        return xmlIfExists(whole, status.isString() ? element("Status", status) : QString(), "NoSuchBucket");
    }
    if (const QJsonObject one = part(u"aws_s3_bucket_lifecycle_configuration"_s); setting == "lifecycle="_L1)
        return xmlIfExists(one, lifecycleOf(one), "NoSuchLifecycleConfiguration");
    if (const QJsonObject one = part(u"aws_s3_bucket_ownership_controls"_s);
        setting == "ownershipControls="_L1)
        return xmlIfExists(one,
                           element("Rule", element("ObjectOwnership", one[u"rule"][0][u"object_ownership"])),
                           "OwnershipControlsNotFoundError");
    if (const QJsonObject one = part(u"aws_s3_bucket_public_access_block"_s);
        setting == "publicAccessBlock="_L1)
        return xmlIfExists(one,
                           element("BlockPublicAcls", one[u"block_public_acls"]) +
                               element("BlockPublicPolicy", one[u"block_public_policy"]) +
                               element("IgnorePublicAcls", one[u"ignore_public_acls"]) +
                               element("RestrictPublicBuckets", one[u"restrict_public_buckets"]),
                           "NoSuchPublicAccessBlockConfiguration");
    if (const QJsonObject one = part(u"aws_s3_bucket_policy"_s);
        setting == "policy="_L1 && !one.isEmpty() &&
        SimulatedAccount().find(u"bucket_policy"_s, bucket).isEmpty())
        return Reply{200, one[u"policy"].toString().toUtf8()};
    return std::nullopt;
}

} // namespace

std::optional<Reply> simulatedPartReply(const QString &pathAndQuery)
{
    const QUrl url(pathAndQuery);
    const QStringList path = url.path().sliced(1).split(u'/');
    if (path.first() == "schedules"_L1)
        return scheduleReply(path.value(1));
    if (path.first() == "policies"_L1 && path.size() == 2)
        return backupPolicyReply(path.last());
    if (path.first() == "2015-02-01"_L1)
        return efsReply(path.sliced(1), QUrlQuery(url));
    return bucketReply(path.first(), path.sliced(1).join(u'/'), url.query());
}

QString simulatedRules(const QJsonObject &group)
{
    const auto permissions = [&](QStringView direction) {
        QString xml;
        for (const QJsonValue rule : group[direction].toArray()) {
            QString ranges;
            for (const QJsonValue range : rule[u"cidr_blocks"].toArray())
                ranges += element("item", element("cidrIp", range));
            QString groups =
                rule[u"self"].toBool() ? element("item", element("groupId", group[u"id"])) : QString();
            for (const QJsonValue id : rule[u"security_groups"].toArray())
                groups += element("item", element("groupId", id));
            xml += element("item", element("ipProtocol", rule[u"protocol"]) +
                                       element("fromPort", rule[u"from_port"]) +
                                       element("toPort", rule[u"to_port"]) + element("ipRanges", ranges) +
                                       element("groups", groups));
        }
        return xml;
    };
    return element("ipPermissions", permissions(u"ingress")) +
           element("ipPermissionsEgress", permissions(u"egress"));
}

QJsonArray simulatedTagList(const QJsonObject &resource)
{
    QJsonArray tags;
    for (const QString &key : resource[u"tags"].toObject().keys())
        tags.append(QJsonObject{{u"Key"_s, key}, {u"Value"_s, resource[u"tags"][key]}});
    return tags;
}

} // namespace csis::test
