// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/settingstable.h"

#include "core/aws/declaration.h"
#include "core/aws/storagetype.h"
#include "core/secrets/markers.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

using hcl::Expression;
using hcl::Layout;
using hcl::Value;
using terraform::SourceList;

Value onlyIf(bool condition, const Value &value = true)
{
    return condition ? value : Value();
}

Value ifSet(const QString &text)
{
    return onlyIf(!text.isEmpty(), text);
}

template<typename T> Value ifSet(const std::optional<T> &value)
{
    return value ? Value(*value) : Value();
}

Value ifSet(const Value &collection)
{
    return onlyIf(!collection.entries().isEmpty() || !collection.items().isEmpty(), collection);
}

/// Sources: a key of the builder, and then keys of the item.
auto fromBuilder(const QString &key, const QStringList &ownKeys = {})
{
    return [=](const auto &c) {
        SourceList sources{{c.root.builder, key}};
        for (const QString &own : ownKeys)
            sources.append(c.item.key(own));
        return sources;
    };
}

SourceList runtimeKey(const auto &c, const QString &key)
{
    return {{c.root.builder, u"runtime"_s}, c.root.runtime.key(u"is_default"_s), c.root.runtime.key(key)};
}

constexpr auto networkKeys = [](const auto &c) { return runtimeKey(c, u"networking"_s); };

SourceList serviceRoleKeys(const auto &c)
{
    return runtimeKey(c, u"region"_s) << terraform::Source{terraform::settingsRef(), u"id"_s};
}

SourceList imageKeys(const InstanceCall &c)
{
    const model::ItemRef image{u"images"_s, c.item.image};
    SourceList keys{{image, u"type"_s}, {image, u"runtimes"_s}, {image, u"name"_s}};
    keys << c.item.key(u"image_policy"_s) << c.item.key(u"image"_s);
    return c.item.unresolvedStock() ? keys + c.item.unresolvedStock()->sources : keys;
}

/// Null for a stock image that the module finds by name.
Value amiArgument(const InstanceCall &c)
{
    const StockImage *stock = c.item.unresolvedStock();
    if (const QString &id = stock ? stock->amiId : c.item.ami; !id.isEmpty())
        return id;
    if (!stock)
        return Expression("var." + c.item.label.toUtf8() + "_ami_id");
    return onlyIf(!stock->ssmParameter.isEmpty(),
                  Expression("data.aws_ssm_parameter.ami_" + c.item.label.toUtf8() + ".insecure_value"));
}

Value amiPatternArgument(const InstanceCall &c)
{
    if (const StockImage *stock = c.item.unresolvedStock())
        return onlyIf(amiArgument(c).isNull(), stock->name);
    return onlyIf(c.item.ami.isEmpty() && !c.item.imagePattern.isEmpty(), c.item.imagePattern + u'*');
}

Value securityGroupsArgument(const InstanceCall &c)
{
    QList<Value> groups{Expression("aws_security_group.csis_instances.id")};
    for (const QString &group : c.root.runtime.additionalGroups)
        groups.append(group);
    for (const MountView &mount : c.item.mounts) {
        if (mount.joinsSecurityGroup)
            groups.append(storageOutput(mount).dot("security_group_id"));
    }
    return onlyIf(!c.root.runtime.vpc.isEmpty(), Value::list(std::move(groups)));
}

SourceList securityGroupKeys(const InstanceCall &c)
{
    SourceList keys;
    for (const MountView &mount : c.item.mounts) {
        if (mount.joinsSecurityGroup)
            keys += mountSources(c.item, mount)
                    << terraform::Source{{u"storages"_s, mount.storage}, u"mount_targets"_s};
    }
    return keys + networkKeys(c);
}

SourceList profileKeys(const InstanceCall &c)
{
    if (c.item.identity && !c.item.identity->iamRole.isEmpty())
        return {{{u"groups"_s, c.item.group}, u"iam_role"_s}};
    return SourceList{c.root.runtime.key(u"session_mechanism"_s)} +
           runtimeKey(c, u"session_instance_profile"_s);
}

SourceList instanceTagKeys(const InstanceCall &c)
{
    SourceList keys = configTagSources();
    if (c.root.hasMemberTags && c.item.firstBoot) {
        keys += groupSources(c.item) << terraform::Source{terraform::settingsRef(), u"member_tags"_s};
        for (const Login &login : c.item.firstBoot->accounts.logins)
            keys += login.uid.isEmpty() ? SourceList() : login.sources;
    }
    if (c.item.internet)
        keys.append(c.item.key(u"internet"_s));
    return keys << c.item.key(u"tags"_s);
}

Value userDataArgument(const InstanceCall &c)
{
    const Expression path("\"${path.module}/user-data-" + c.item.label.toUtf8() + ".sh.tftpl\"");
    Value variables = launchVariables(c.item);
    if (c.hasSecrets && c.root.refersToSecrets)
        variables = Value::call("merge", {Expression("{ secrets = local.sensitive }"), variables});
    const Value script = Value::call("templatefile", {path, variables});
    // Version 6 of the provider prints user data in plans.
    return c.hasSecrets ? Value::call("sensitive", {script}) : script;
}

SourceList mountKeys(const InstanceCall &c)
{
    SourceList keys;
    for (const MountView &mount : c.item.mounts) {
        const model::ItemRef storage{u"storages"_s, mount.storage};
        keys += SourceList{{storage, u"type"_s}, {storage, u"name"_s}, {storage, u"public_read"_s}};
        if (mount.publicRead)
            keys.append({storage, u"groups"_s});
        if (mount.mountPoint == "/home"_L1)
            keys.append(c.item.key(u"home"_s));
        if (mount.type == "efs"_L1 && c.item.firstBoot) // the image decides how it is mounted
            keys += c.item.firstBoot->sources;
    }
    return keys << c.item.key(u"storages"_s);
}

SourceList declarationKeys(const InstanceCall &c)
{
    SourceList keys = mountKeys(c);
    for (const ScriptPart &entry : mountTemplates(c.item))
        keys += entry.sources;
    for (const ScriptPart &entry : upkeepEntries(c.item))
        keys += entry.sources;
    return keys + groupSources(c.item) + firstBootSources(c.item);
}

int minuteOfDay(const QString &time)
{
    return time.section(u':', 0, 0).toInt() * 60 + time.section(u':', 1).toInt();
}

QString cronExpression(const QString &time, const QStringList &days, int daysLater)
{
    const QStringList &week = model::weekdays();
    QStringList names;
    for (qsizetype i = 0; i < week.size(); ++i) {
        if (days.contains(week[i]))
            names.append(week[(i + daysLater) % week.size()].toUpper());
    }
    const int minute = minuteOfDay(time);
    return u"cron(%1 %2 ? * %3 *)"_s.arg(minute % 60)
        .arg(minute / 60)
        .arg(names.isEmpty() ? u"*"_s : names.join(u','));
}

Value scheduleArgument(const model::Schedule &schedule, const QString &role)
{
    QList<hcl::MapEntry> actions;
    if (!schedule.start.isEmpty())
        actions.append({u"start"_s, cronExpression(schedule.start, schedule.days, 0)});
    if (!schedule.stop.isEmpty()) {
        const bool isOvernight = minuteOfDay(schedule.stop) < minuteOfDay(schedule.start);
        actions.append({u"stop"_s, cronExpression(schedule.stop, schedule.days, isOvernight ? 1 : 0)});
    }
    return Value::map({{u"actions"_s, Value::map(std::move(actions), Layout::Lines)},
                       {u"role"_s, role},
                       {u"time_zone"_s, schedule.timeZone}},
                      Layout::Lines);
}

Value transitionArgument(const QString &days)
{
    return onlyIf(!days.isEmpty(), (days == "1"_L1 ? u"AFTER_%1_DAY"_s : u"AFTER_%1_DAYS"_s).arg(days));
}

template<typename List, typename Key = std::identity> List inOrder(List list, Key key = {})
{
    std::ranges::sort(list, {}, key);
    return list;
}

Value accessPointsArgument(const StorageCall &c)
{
    QList<hcl::MapEntry> points;
    for (const auto &group : inOrder(c.item.groups, &identity::GroupIdentity::group)) {
        const QList<hcl::MapEntry> point{{u"gid"_s, gidValue(group)},
                                         {u"path"_s, u'/' + group.group},
                                         {u"permissions"_s, c.item.shareMode}};
        points.append({group.group, Value::map(point, Layout::Lines)});
    }
    return ifSet(Value::map(std::move(points), Layout::Lines));
}

SourceList accessPointKeys(const StorageCall &c)
{
    SourceList keys{c.item.key(u"groups"_s), c.item.key(u"share_mode"_s)};
    for (const auto &group : inOrder(c.item.groups, &identity::GroupIdentity::group))
        keys += gidSources(group);
    return keys;
}

Value groupRolesArgument(const StorageCall &c)
{
    QList<hcl::MapEntry> roles;
    for (const identity::GroupIdentity &group : c.item.groups) {
        if (c.item.efs.requiresAccessPoints && !group.iamRole.isEmpty())
            roles.append({group.group, group.iamRole});
    }
    return ifSet(Value::map(std::move(roles)));
}

SourceList groupRoleKeys(const StorageCall &c)
{
    SourceList keys{c.item.key(u"mount_policy"_s)};
    for (const identity::GroupIdentity &group : c.item.groups)
        keys.append({{u"groups"_s, group.group}, u"iam_role"_s});
    return keys << c.item.key(u"groups"_s);
}

// When the type changes, the provider sends the volume's old IOPS unless the module sets some. For one apply,
// this replaces a value that gp3 does not allow. Otherwise it stays unset, which leaves a volume as it is.
Value iopsArgument(const StorageCall &c)
{
    constexpr int baseline = 3000;
    const VolumeSettings &volume = c.item.volume;
    const QMap<QString, QString> &applied = c.item.recorded.settings;
    const QString before = applied.value(u"volume_type"_s);
    const QString after = volume.effectiveType();
    if (volume.iops || after != "gp3"_L1 || before.isEmpty() || before == after)
        return ifSet(volume.iops);
    const int old =
        before == "gp2"_L1 ? 3 * applied.value(u"size"_s).toInt() : applied.value(u"iops"_s).toInt();
    return onlyIf(old < baseline || old > std::min<qint64>(80000, qint64(500) * volume.size), baseline);
}

bool hasMountTargets(const StorageCall &c)
{
    return c.item.efs.createsMountTargets && !c.item.efs.admitsAttachedOnly &&
           !c.root.runtime.privateSubnets.isEmpty() && !c.root.runtime.additionalGroups.isEmpty();
}

bool isInDefaultSubnet(const StorageCall &c)
{
    return c.item.efs.admitsAttachedOnly && c.root.runtime.subnet == "default"_L1;
}

Value mountTargetSubnetsArgument(const StorageCall &c)
{
    if (c.item.efs.admitsAttachedOnly)
        return onlyIf(!isInDefaultSubnet(c), Value::texts({c.root.runtime.subnet}));
    return onlyIf(hasMountTargets(c), Value::texts(c.root.runtime.privateSubnets));
}

SourceList mountTargetKeys(const StorageCall &c)
{
    return SourceList{c.item.key(u"mount_targets"_s)} + networkKeys(c);
}

Value bucketRulesArgument(const StorageCall &c)
{
    const QMap<QString, QString> &rule = c.item.lifecycle;
    if (rule.isEmpty())
        return {};
    const auto number = [&](const QString &key) { // an encrypted value is a number once it is decrypted
        return secrets::isMarker(rule[key]) ? Value(rule[key]) : Value(rule[key].toInt());
    };
    return Value::list({Value::map({{u"expire_days"_s, number(u"expire_days"_s)},
                                    {u"id"_s, u"csis"_s},
                                    {u"prefix"_s, rule[u"prefix"_s]},
                                    {u"storage_class"_s, rule[u"storage_class"_s]},
                                    {u"transition_days"_s, number(u"transition_days"_s)}},
                                   Layout::Lines)});
}

} // namespace

// clang-format off
const QList<Setting<InstanceCall>> &instanceSettings()
{
    static const QList<Setting<InstanceCall>> rows{
        {u"name"_s, "name", [](auto &c) { return c.item.name; }},
        {u"image"_s, "ami_id", amiArgument, imageKeys},
        {u"image"_s, "ami_name_pattern", amiPatternArgument, imageKeys},
        {u"image"_s, "ami_owners",
         [](auto &c) { return amiArgument(c).isNull() ? Value::texts({c.item.firstBoot->image.owner}) : Value(); }, imageKeys},
        {u"machine_type"_s, "instance_type", [](auto &c) { return c.item.stoppedType.isEmpty() ? c.item.machineType : c.item.stoppedType; },
         [](auto &c) { return runtimeKey(c, u"default_machine_type"_s) << c.item.key(u"machine_type"_s); }, Tracking::Compared},
        {u"root_volume_size"_s, "root_volume_size", [](auto &c) { return ifSet(c.item.rootVolumeSize); },
         [](auto &c) { return SourceList{c.item.key(u"root_volume_size"_s), c.item.key(u"image"_s),
                                         {{u"images"_s, c.item.image}, u"primary_disk_size"_s}}; }, Tracking::Recorded},
        {u"internet"_s, "associate_public_ip_address", [](auto &c) { return c.item.internet; },
         [](auto &c) { return SourceList{c.item.key(u"name"_s), c.item.key(u"internet"_s)}; }},
        {u"idle_stop"_s, "shutdown_behavior", [](auto &c) { return onlyIf(c.item.idleMinutes > 0, u"stop"_s); }},
        {u"networking"_s, "vpc_security_group_ids", securityGroupsArgument, securityGroupKeys},
        {u"networking"_s, "subnet_id",
         [](auto &c) { return c.root.runtime.subnet == "default"_L1 ? Expression("data.aws_subnet.csis_instances.id")
                                                                    : ifSet(c.root.runtime.subnet); }, networkKeys},
        {u"session_instance_profile"_s, "iam_instance_profile", [](auto &c) { return ifSet(c.item.profile); }, profileKeys},
        {u"tags"_s, "tags", [](auto &c) { return ifSet(tagsValue(declaredTags(c.root, c.item))); }, instanceTagKeys},
        {u"userdata"_s, "user_data", [](auto &c) { return onlyIf(!c.isCompressed, userDataArgument(c)); },
         [](auto &c) { return groupSources(c.item) << c.item.key(u"name"_s) << mountKeys(c); }},
        {u"userdata"_s, "user_data_base64",
         [](auto &c) { return c.isCompressed ? Value::call("base64gzip", {userDataArgument(c)}) : Value(); }},
        {u"storages"_s, "ebs_volumes", [](auto &c) { return ifSet(storageIds(c.item, u"ebs"_s)); }, mountKeys},
        {u"live_updates"_s, "accounts", [](auto &c) { return publishedDeclaration(c.item); }, declarationKeys},
        {u"schedule"_s, "schedule",
         [](auto &c) { return c.item.schedule ? scheduleArgument(*c.item.schedule, c.root.scheduleRole) : Value(); },
         [](auto &c) { return serviceRoleKeys(c) << c.item.key(u"ephemeral"_s) << c.item.key(u"schedule"_s); }},
    };
    return rows;
}

const QList<Setting<StorageCall>> &storageSettings(model::StorageKind kind)
{
    using Row = Setting<StorageCall>;
    static const Row encrypted{u"encrypted"_s, "encrypted", [](auto &c) { return ifSet(c.item.encrypted); },
        fromBuilder(u"variables.encrypted"_s, {u"encrypted"_s})};
    static const Row publicRead{u"public_read"_s, "public_read", [](auto &c) { return onlyIf(c.item.publicRead); }};
    static const Row tags{u"tags"_s, "tags", [](auto &c) { return ifSet(tagsValue(declaredTags(c.root, c.item))); },
        [](auto &c) { return fromBuilder(u"variables.tags"_s)(c) << configTagSources() << c.item.key(u"tags"_s); }};
    static const auto zone = [](auto &c) { return ifSet(c.item.zone.isEmpty() ? c.root.runtime.zone : c.item.zone); };
    static const auto zoneKeys = [](auto &c) { return networkKeys(c) << c.item.key(u"availability_zone"_s); };

    static const QList<Row> ebs{
        {u"volume_type"_s, "volume_type", [](auto &c) { return ifSet(c.item.volume.type); },
         fromBuilder(u"variables.volume_type"_s, {u"volume_type"_s}), Tracking::Compared, VolumeSettings().effectiveType()},
        encrypted,
        {u"name"_s, "name", [](auto &c) { return c.item.name; }},
        {u"size"_s, "size", [](auto &c) { return c.item.volume.size; }, fromBuilder(u"size"_s, {u"size"_s}), Tracking::Compared},
        {u"iops"_s, "iops", iopsArgument,
         fromBuilder(u"variables.volume_type"_s, {u"volume_type"_s, u"size"_s, u"iops"_s}), Tracking::Compared},
        {u"throughput"_s, "throughput", [](auto &c) { return ifSet(c.item.volume.throughput); }, {}, Tracking::Compared},
        {u"state"_s, "snapshot_name", [](auto &c) { return c.item.current == u"archived"_s ? archiveName(c.item) : Value(); }},
        {u"snapshot_id"_s, "snapshot_id", [](auto &c) { return onlyIf(c.item.current != u"archived"_s, ifSet(c.item.snapshotId)); }},
        {u"availability_zone"_s, "availability_zone", zone, zoneKeys},
        {u"networking"_s, "subnet_id", [](auto &c) { return onlyIf(zone(c).isNull(), ifSet(c.root.runtime.subnet)); }, zoneKeys},
        {u"backup"_s, "backup",
         [](auto &c) { return c.item.backup ? Value::map({{u"every_hours"_s, c.item.backup->everyHours},
                                                          {u"keep_days"_s, c.item.backup->keepDays},
                                                          {u"role"_s, c.root.backupRole}}, Layout::Lines) : Value(); },
         [](auto &c) { return serviceRoleKeys(c) << c.item.key(u"backup"_s); }},
        tags,
    };
    static const QList<Row> efs{
        {u"variables.performance_mode"_s, "performance_mode", [](auto &c) { return ifSet(c.root.performanceMode); },
         fromBuilder(u"variables.performance_mode"_s)},
        encrypted,
        // The module's security group is named after this value, and AWS cannot rename a security group.
        {u"name"_s, "name", [](auto &c) { return c.item.originalName(); }},
        {u"config.file_system_id"_s, "existing_file_system_id", [](auto &c) { return ifSet(c.item.fileSystemId); }},
        {u"lifecycle.ia_days"_s, "transition_to_ia", [](auto &c) { return transitionArgument(c.item.lifecycle[u"ia_days"_s]); }},
        {u"lifecycle.archive_days"_s, "transition_to_archive",
         [](auto &c) { return transitionArgument(c.item.lifecycle[u"archive_days"_s]); }},
        {u"groups"_s, "access_points", accessPointsArgument, accessPointKeys},
        {u"mount_policy"_s, "require_access_points", [](auto &c) { return onlyIf(c.item.efs.requiresAccessPoints); }},
        {u"mount_policy"_s, "access_point_roles", groupRolesArgument, groupRoleKeys},
        publicRead,
        {u"backup"_s, "backup", [](auto &c) { return onlyIf(c.item.backup.has_value()); }},
        {u"mount_targets"_s, "vpc_id", // by default the module uses the VPC of the first subnet
         [](auto &c) { return onlyIf(hasMountTargets(c) && c.root.runtime.vpc != "default"_L1, c.root.runtime.vpc); }, networkKeys},
        {u"mount_targets"_s, "mount_target_subnet_ids", mountTargetSubnetsArgument, mountTargetKeys},
        {u"mount_targets"_s, "default_subnet_zone", [](auto &c) { return onlyIf(isInDefaultSubnet(c), c.root.runtime.zone); }, mountTargetKeys},
        {u"mount_targets"_s, "admit_own_group", [](auto &c) { return onlyIf(c.item.efs.admitsAttachedOnly); }},
        {u"mount_targets"_s, "client_security_group_ids",
         [](auto &c) { return onlyIf(hasMountTargets(c), Value::texts(c.root.runtime.additionalGroups)); }, networkKeys},
        tags,
    };
    static const QList<Row> s3{
        {u"variables.force_destroy"_s, "force_destroy", [](auto &c) { return ifSet(c.root.forceDestroy); },
         fromBuilder(u"variables.force_destroy"_s)},
        {u"bucket_name"_s, "bucket_name", [](auto &c) { return bucketOf(c.root, c.item); },
         fromBuilder(u"bucket_name"_s, {u"name"_s, u"bucket_name"_s})},
        {u"lifecycle"_s, "lifecycle_rules", bucketRulesArgument},
        {u"groups"_s, "group_prefixes", [](auto &c) { return ifSet(Value::texts(inOrder(c.item.allowedGroups))); }},
        publicRead,
        {u"backup"_s, "backup",
         [](auto &c) { return c.item.backup ? Value::map({{u"keep_days"_s, c.item.backup->keepDays}}, Layout::OneLine) : Value(); }},
        tags,
        {u"public_access"_s, {}, [](auto &) { return u"blocked"_s; }, {}, Tracking::Compared},
        {u"versioning"_s, {}, [](auto &c) { return onlyIf(c.item.backup.has_value(), u"Enabled"_s); }, {}, Tracking::Compared},
    };
    switch (kind) {
    case model::StorageKind::Ebs: return ebs;
    case model::StorageKind::Efs: return efs;
    case model::StorageKind::S3: return s3;
    }
    std::unreachable();
}
// clang-format on

} // namespace csis::aws
