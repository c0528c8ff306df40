// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The kinds of resources that storages have, and the snapshots and AMIs that runs make.
#include "core/deployed/resourcekind.h"

using namespace Qt::StringLiterals;

namespace csis::deployed {
namespace {

using Charges = QList<cost::CostLine>;
using Role = ResourceKind::Role;

live::AwsCall efsCall(const QString &path, const QString &query = {})
{
    return getCall(u"efs"_s, u"2015-02-01/"_s + path, query);
}

// EFS lists even what is asked for by its ID.
Found onlyEntry(Found list, QStringView entries)
{
    if (!list || !*list)
        return list;
    const QJsonArray found = valuesAt(**list, entries);
    return found.isEmpty() ? Found(std::nullopt) : Found(found.first().toObject());
}

Found readBackupPolicy(Account &account, const QString &id, QJsonObject /*entry*/)
{
    Found found = onlyEntry(account.ask(getCall(u"dlm"_s, u"policies/"_s + id)), u"Policy");
    if (!found || !*found)
        return found;
    const QJsonObject byKey = (*found)->value("Tags"_L1).toObject();
    QJsonArray tags;
    for (const QString &key : byKey.keys())
        tags.append(QJsonObject{{u"Key"_s, key}, {u"Value"_s, byKey[key]}});
    (*found)->insert("Tags"_L1, tags);
    return found;
}

Found readMountTarget(Account &account, const QString &id, QJsonObject /*entry*/)
{
    Found target =
        onlyEntry(account.ask(efsCall(u"mount-targets"_s, u"MountTargetId="_s + id)), u"MountTargets");
    // EFS tells the security groups only of a mount target that is available.
    if (!target || !*target || textAt(**target, u"LifeCycleState") != "available"_L1)
        return target;
    return withDetails(account, efsCall(u"mount-targets/%1/security-groups"_s.arg(id)), **target);
}

QList<ResourceKind> volumeKinds()
{
    const QString tags = u"tagSet.item"_s;
    const std::pair pageSize{u"MaxResults"_s, u"500"_s};
    const std::pair owned{u"Owner.1"_s, u"self"_s};
    const auto volumeCharges = [](const QJsonObject &volume) {
        return cost::volumeLines({textAt(volume, u"size").toInt(), textAt(volume, u"volumeType"),
                                  textAt(volume, u"iops").toInt(), textAt(volume, u"throughput").toInt()});
    };
    const auto snapshotCharges = [](const QJsonObject &snapshot) {
        return Charges{{cost::Meter::Snapshot, {}, textAt(snapshot, u"volumeSize").toInt()}};
    };
    const QString schedule = u"policy_details.schedule."_s;
    const QString schedules = u"PolicyDetails.Schedules."_s;
    return {
        {.type = u"aws_ebs_volume"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the volume"),
         .role = Role::Item,
         .listing =
             Listing{{u"ec2"_s, u"DescribeVolumes"_s, {pageSize}}, u"volumeSet.item"_s, {u"volumeId"_s}},
         .state = u"status"_s,
         .tags = tags,
         .charges = volumeCharges,
         .billedAs = u"volume"_s},
        {.type = u"aws_ebs_snapshot"_s,
         .role = Role::Unowned,
         .listing = Listing{{u"ec2"_s, u"DescribeSnapshots"_s, {owned, pageSize}},
                            u"snapshotSet.item"_s,
                            {u"snapshotId"_s}},
         .state = u"status"_s,
         .tags = tags,
         .charges = snapshotCharges,
         .billedAs = u"snapshot"_s},
        {.type = u"aws_ami"_s,
         .role = Role::Unowned,
         .listing =
             Listing{{u"ec2"_s, u"DescribeImages"_s, {owned, {u"IncludeDisabled"_s, u"true"_s}, pageSize}},
                     u"imagesSet.item"_s,
                     {u"imageId"_s}},
         .state = u"imageState"_s,
         .tags = tags,
         .charges = [](const QJsonObject &) { return Charges{{cost::Meter::Snapshot}}; },
         .billedAs = u"image"_s},
        {.type = u"aws_dlm_lifecycle_policy"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the backup policy"),
         .fields =
             {{u"state"_s, u"state"_s, u"State"_s},
              {u"role"_s, u"execution_role_arn"_s, u"ExecutionRoleArn"_s, asName},
              {u"target"_s, u"policy_details.target_tags.csis_backup"_s, u"PolicyDetails.TargetTags.Value"_s},
              {u"every_hours"_s, schedule + u"create_rule.interval"_s, schedules + u"CreateRule.Interval"_s},
              {u"expression"_s, schedule + u"create_rule.cron_expression"_s,
               schedules + u"CreateRule.CronExpression"_s},
              {u"keep_days"_s, schedule + u"retain_rule.interval"_s, schedules + u"RetainRule.Interval"_s}},
         .keys = {u"backup"_s},
         .read = readBackupPolicy,
         .tags = u"Tags"_s}};
}

QList<ResourceKind> fileSystemKinds()
{
    const auto transition = [](const QString &key, const QString &inAws) {
        return Field{.key = key,
                     .inState = u"lifecycle_policy."_s + key,
                     .inAws = u"LifecyclePolicies."_s + inAws,
                     .format = asList,
                     .isDetail = true};
    };
    const QStringList ofFileSystem{u"file_system_id"_s};
    return {{.type = u"aws_efs_file_system"_s,
             .noun = QT_TRANSLATE_NOOP("csis::deployed", "the file system"),
             .role = Role::Item,
             .fields = {{u"throughput_mode"_s, u"throughput_mode"_s, u"ThroughputMode"_s},
                        transition(u"transition_to_ia"_s, u"TransitionToIA"_s),
                        transition(u"transition_to_archive"_s, u"TransitionToArchive"_s)},
             .keys = {u"lifecycle"_s},
             .refreshed = {u"size_in_bytes"_s, u"number_of_mount_targets"_s},
             .listing = Listing{{u"efs"_s, u"file-systems"_s, {}}, u"FileSystems"_s, {u"FileSystemId"_s}},
             .read =
                 [](Account &account, const QString &id, QJsonObject entry) {
                     entry.insert("LifecyclePolicies"_L1, QJsonArray());
                     return withDetails(account,
                                        efsCall(u"file-systems/%1/lifecycle-configuration"_s.arg(id)), entry);
                 },
             .state = u"LifeCycleState"_s,
             .tags = u"Tags"_s,
             .charges = [](const QJsonObject &) { return Charges{{cost::Meter::FileSystem}}; },
             .billedAs = u"file-system"_s},
            {.type = u"aws_efs_access_point"_s,
             .noun = QT_TRANSLATE_NOOP("csis::deployed", "an access point"),
             .read =
                 [](Account &account, const QString &id, QJsonObject) {
                     return onlyEntry(account.ask(efsCall(u"access-points"_s, u"AccessPointId="_s + id)),
                                      u"AccessPoints");
                 },
             .state = u"LifeCycleState"_s,
             .tags = u"Tags"_s},
            {.type = u"aws_efs_mount_target"_s,
             .noun = QT_TRANSLATE_NOOP("csis::deployed", "a mount target"),
             .fields = {{u"security_groups"_s, u"security_groups"_s, u"SecurityGroups"_s, asList}},
             .read = readMountTarget,
             .state = u"LifeCycleState"_s},
            {.type = u"aws_efs_backup_policy"_s,
             .noun = QT_TRANSLATE_NOOP("csis::deployed", "the backup policy"),
             .id = ofFileSystem,
             .fields = {{u"status"_s, u"backup_policy.status"_s, u"BackupPolicy.Status"_s}},
             .read =
                 [](Account &account, const QString &id, QJsonObject) {
                     return account.ask(efsCall(u"file-systems/%1/backup-policy"_s.arg(id)));
                 }},
            {.type = u"aws_efs_file_system_policy"_s,
             .noun = QT_TRANSLATE_NOOP("csis::deployed", "the file system policy"),
             .id = ofFileSystem,
             .fields = {{u"policy"_s, u"policy"_s, u"Policy"_s, asPolicy}},
             .read = [](Account &account, const QString &id, QJsonObject) {
                 return account.ask(efsCall(u"file-systems/%1/policy"_s.arg(id)));
             }}};
}

// A bucket without tags answers the request for them with an error.
Found readTagging(Account &account, const QString &path, QJsonObject entry)
{
    const Found found = account.ask(getCall(u"s3"_s, path, u"tagging="_s));
    return !found && found.error().code == "NoSuchTagSet"_L1 ? Found(std::move(entry)) : found;
}

QList<ResourceKind> bucketKinds()
{
    const char *setting = QT_TRANSLATE_NOOP("csis::deployed", "a setting of the bucket");
    const auto inRules = [](const QString &key, const QString &inState, const QString &inAws) {
        return Field{key, u"rule."_s + inState, u"Rule."_s + inAws, asList};
    };
    QList<ResourceKind> kinds{
        {.type = u"aws_s3_bucket"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the bucket"),
         .role = Role::Item,
         .refreshed = {u"policy"_s, u"versioning"_s, u"lifecycle_rule"_s, u"grant"_s},
         .read = readTagging,
         .tags = u"TagSet.Tag"_s},
        {.type = u"aws_s3_bucket_public_access_block"_s, .noun = setting, .role = Role::Setting},
        {.type = u"aws_s3_bucket_versioning"_s, .noun = setting, .role = Role::Setting},
        {.type = u"aws_s3_bucket_ownership_controls"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the bucket's rule on ownership"),
         .fields = {{u"ownership"_s, u"rule.object_ownership"_s, u"Rule.ObjectOwnership"_s}},
         .read = [](Account &account, const QString &bucket,
                    QJsonObject) { return account.ask(getCall(u"s3"_s, bucket, u"ownershipControls="_s)); }},
        // A run adds the statements of `access` to it, so the module ignores its content too.
        {.type = u"aws_s3_bucket_policy"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the bucket policy"),
         .read = [](Account &account, const QString &bucket,
                    QJsonObject) { return account.ask(getCall(u"s3"_s, bucket, u"policy="_s)); }},
        {.type = u"aws_s3_bucket_lifecycle_configuration"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the bucket's lifecycle"),
         .fields = {inRules(u"rule"_s, u"id"_s, u"ID"_s), inRules(u"status"_s, u"status"_s, u"Status"_s),
                    inRules(u"prefix"_s, u"filter.prefix"_s, u"Filter.Prefix"_s),
                    inRules(u"transition_days"_s, u"transition.days"_s, u"Transition.Days"_s),
                    inRules(u"storage_class"_s, u"transition.storage_class"_s, u"Transition.StorageClass"_s),
                    inRules(u"expire_days"_s, u"expiration.days"_s, u"Expiration.Days"_s),
                    inRules(u"keep_days"_s, u"noncurrent_version_expiration.noncurrent_days"_s,
                            u"NoncurrentVersionExpiration.NoncurrentDays"_s)},
         .keys = {u"lifecycle"_s, u"backup"_s},
         .read = [](Account &account, const QString &bucket,
                    QJsonObject) { return account.ask(getCall(u"s3"_s, bucket, u"lifecycle="_s)); }},
        {.type = u"aws_s3_object"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "a group's folder"),
         .read = readTagging,
         .tags = u"TagSet.Tag"_s}};
    for (ResourceKind &kind : kinds) {
        kind.isInBucket = true;
        kind.id = {u"key"_s};
    }
    return kinds;
}

} // namespace

QList<ResourceKind> storageKinds()
{
    return volumeKinds() + fileSystemKinds() + bucketKinds();
}

} // namespace csis::deployed
