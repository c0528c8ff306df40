// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/storagetype.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

using terraform::SourceList;

/// A shared file system, with an access point for each group.
class EfsStorage : public StorageType
{
public:
    QString dataAddress() const override { return u"aws_efs_file_system.this[0]"_s; }

    void writeArguments(StorageArguments &call) const override
    {
        const StorageView &storage = call.storage;
        call.addIfSet("performance_mode", call.root.performanceMode,
                      {call.builder(u"variables.performance_mode"_s)});
        call.addIfSet("encrypted", storage.encrypted,
                      {call.builder(u"variables.encrypted"_s), call.own(u"encrypted"_s)});
        call.add("name", moduleName(storage), {call.own(u"name"_s)});
        call.addIfSet("existing_file_system_id", storage.fileSystemId,
                      {call.own(u"config.file_system_id"_s)});
        writeDays(call, "transition_to_ia", u"ia_days"_s);
        writeDays(call, "transition_to_archive", u"archive_days"_s);
        writeAccessPoints(call);
        writeMountPolicy(call);
        if (storage.publicRead)
            call.add("public_read", true, {call.own(u"public_read"_s)});
        if (storage.backup)
            call.add("backup", true, {call.own(u"backup"_s)});
        writeMountTargets(call);
    }

    QStringList mountFunctions() const override { return {u"mounting"_s, u"mount-efs"_s}; }

    QList<MountVariable> mountVariables(const InstanceView &instance, const MountView &mount) const override
    {
        const QString point = usesPublicAccessPoint(instance, mount)
                                  ? u"aws_efs_access_point.public_read[0]"_s
                                  : accessPointOf(instance.group);
        return {{u"EFS_ID"_s, u"file_system_id"_s, dataAddress()},
                {u"EFS_AP"_s, u"access_point_id"_s, point}};
    }

    QList<ScriptPart> mountCommands(const InstanceView &instance, const MountView &mount) const override
    {
        const bool signsIn = instance.identity && !instance.identity->iamRole.isEmpty();
        return {{u"mount_efs "_s + singleQuoted(mount.mountPoint) + (signsIn ? u" iam"_s : QString()),
                 mountSources(instance, mount)},
                mountReport(instance, mount)};
    }

    terraform::EffectKind effectBeforeDeletion() const override { return terraform::EffectKind::CheckDetached; }

    bool declaresPart(const StorageView &storage, const QString &part) const override
    {
        if (part.startsWith("aws_efs_access_point.this["_L1))
            return storage.allowedGroups.contains(part.section(u'"', 1, -2));
        if (part.startsWith("aws_efs_backup_policy."_L1))
            return storage.backup.has_value();
        return storage.publicRead || !part.endsWith(".public_read[0]"_L1);
    }

    QString importId(const StorageRootView &, const StorageView &storage, const QString &part) const override
    {
        return storage.recorded.parts.value(part);
    }

    QMap<QString, QString> settings(const StorageView &) const override { return {}; }

    model::Tags moduleTags(const StorageRootView &, const StorageView &storage) const override
    {
        return {{u"Name"_s, moduleName(storage)}};
    }

    QString uncompared() const override
    {
        return u"the access points, mount targets, throughput mode and policies of file systems"_s;
    }

private:
    // The module's security group is named after this value, and AWS cannot rename a security group.
    static QString moduleName(const StorageView &storage)
    {
        return storage.recorded.createdAs.isEmpty() ? storage.name : storage.recorded.createdAs;
    }

    static QString accessPointOf(const QString &group)
    {
        return u"aws_efs_access_point.this[%1]"_s.arg(QString::fromUtf8(hcl::quoted(group)));
    }

    static void writeDays(StorageArguments &call, const QByteArray &name, const QString &key)
    {
        const QString value = call.storage.lifecycle.value(key);
        if (!value.isEmpty())
            call.add(name, (value == "1"_L1 ? u"AFTER_%1_DAY"_s : u"AFTER_%1_DAYS"_s).arg(value),
                     {call.own(u"lifecycle."_s + key)});
    }

    static void writeAccessPoints(StorageArguments &call)
    {
        QList<identity::GroupIdentity> groups = call.storage.groups;
        if (groups.isEmpty())
            return;
        std::ranges::sort(groups, {}, &identity::GroupIdentity::group);
        QList<hcl::MapEntry> entries;
        SourceList sources{call.own(u"groups"_s), call.own(u"share_mode"_s)};
        for (const identity::GroupIdentity &group : std::as_const(groups)) {
            entries.append({group.group, hcl::Value::map({{u"gid"_s, gidValue(group)},
                                                          {u"path"_s, u'/' + group.group},
                                                          {u"permissions"_s, call.storage.shareMode}},
                                                         hcl::Layout::Lines)});
            sources += gidSources(group);
        }
        call.add("access_points", hcl::Value::map(std::move(entries), hcl::Layout::Lines), sources);
    }

    static void writeMountPolicy(StorageArguments &call)
    {
        if (!call.storage.efs.requiresAccessPoints)
            return;
        SourceList sources{call.own(u"mount_policy"_s)};
        call.add("require_access_points", true, sources);
        QList<hcl::MapEntry> roles;
        for (const identity::GroupIdentity &group : call.storage.groups) {
            sources.append({{u"groups"_s, group.group}, u"iam_role"_s});
            if (!group.iamRole.isEmpty())
                roles.append({group.group, group.iamRole});
        }
        if (!roles.isEmpty())
            call.add("access_point_roles", hcl::Value::map(std::move(roles)),
                     sources + SourceList{call.own(u"groups"_s)});
    }

    static void writeMountTargets(StorageArguments &call)
    {
        const RuntimeView &network = call.root.runtime;
        if (!call.storage.efs.createsMountTargets || network.privateSubnets.isEmpty() ||
            network.additionalGroups.isEmpty())
            return;
        const SourceList sources = call.runtime(u"networking"_s);
        if (network.vpc != "default"_L1) // otherwise the module uses the VPC of the first subnet
            call.add("vpc_id", network.vpc, sources);
        call.add("mount_target_subnet_ids", hcl::Value::texts(network.privateSubnets), sources);
        call.add("client_security_group_ids", hcl::Value::texts(network.additionalGroups), sources);
    }
};

} // namespace

const StorageType &efsStorageType()
{
    static const EfsStorage type;
    return type;
}

} // namespace csis::aws
