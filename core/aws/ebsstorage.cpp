// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/storagetype.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

using terraform::SourceList;

/// A block volume that is attached to one instance.
class EbsStorage : public StorageType
{
public:
    QString dataAddress() const override { return u"aws_ebs_volume.this"_s; }

    void writeArguments(StorageArguments &call) const override
    {
        const StorageView &storage = call.storage;
        const VolumeSettings &volume = storage.volume;
        call.addIfSet("volume_type", volume.type,
                      {call.builder(u"variables.volume_type"_s), call.own(u"volume_type"_s)});
        call.addIfSet("encrypted", storage.encrypted,
                      {call.builder(u"variables.encrypted"_s), call.own(u"encrypted"_s)});
        call.add("name", storage.name, {call.own(u"name"_s)});
        call.add("size", volume.size, {call.builder(u"size"_s), call.own(u"size"_s)});
        call.addIfSet("iops", volume.iops, {call.own(u"iops"_s)});
        call.addIfSet("throughput", volume.throughput, {call.own(u"throughput"_s)});
        if (storage.current == u"archived"_s)
            call.add("snapshot_name", archiveName(storage), {call.own(u"state"_s)});
        else
            call.addIfSet("snapshot_id", storage.snapshotId, {call.own(u"snapshot_id"_s)});
        writeZone(call);
        if (storage.backup)
            call.add("backup",
                     hcl::Value::map({{u"every_hours"_s, storage.backup->everyHours},
                                      {u"keep_days"_s, storage.backup->keepDays},
                                      {u"role"_s, call.root.backupRole}},
                                     hcl::Layout::Lines),
                     call.runtime(u"region"_s) +
                         SourceList{{terraform::settingsRef(), u"id"_s}, call.own(u"backup"_s)});
    }

    QStringList mountFunctions() const override { return {u"mounting"_s, u"mount-ebs"_s}; }

    QList<MountVariable> mountVariables(const InstanceView &, const MountView &) const override
    {
        return {{u"VOL"_s, u"volume_id"_s, dataAddress()}};
    }

    QList<ScriptPart> mountCommands(const InstanceView &instance, const MountView &mount) const override
    {
        const SourceList why = mountSources(instance, mount);
        QList<ScriptPart> parts{{u"DEV="_s + singleQuoted(mount.device), why},
                                {u"mount_ebs "_s + singleQuoted(mount.mountPoint), why},
                                mountReport(instance, mount)};
        if (instance.group.isEmpty())
            return parts;
        const QString folder = singleQuoted(mount.mountPoint + u'/' + instance.group);
        const SourceList grouped = why + groupSources(instance);
        parts.append({u"mkdir -p %1\nchgrp \"$GID\" %1"_s.arg(folder), grouped});
        parts.append({u"chmod %1 %2"_s.arg(mount.shareMode, folder),
                      grouped + SourceList{{{u"storages"_s, mount.storage}, u"share_mode"_s}}});
        return parts;
    }

    terraform::EffectKind effectBeforeDeletion() const override { return terraform::EffectKind::CheckDetached; }

    bool declaresPart(const StorageView &storage, const QString &part) const override
    {
        return storage.backup || !part.startsWith("aws_dlm_lifecycle_policy."_L1);
    }

    QString importId(const StorageRootView &, const StorageView &storage, const QString &part) const override
    {
        return storage.recorded.parts.value(part);
    }

    QMap<QString, QString> settings(const StorageView &storage) const override
    {
        const VolumeSettings &volume = storage.volume;
        QMap<QString, QString> values{{u"size"_s, QString::number(volume.size)},
                                      {u"volume_type"_s, volume.effectiveType()}};
        if (volume.iops)
            values.insert(u"iops"_s, QString::number(*volume.iops));
        if (volume.throughput)
            values.insert(u"throughput"_s, QString::number(*volume.throughput));
        return values;
    }

    model::Tags moduleTags(const StorageRootView &root, const StorageView &storage) const override
    {
        model::Tags tags{{u"Name"_s, storage.name}};
        if (storage.backup)
            tags.insert(u"csis_backup"_s, root.backupRole + u'/' + storage.name);
        return tags;
    }

    QString uncompared() const override { return u"the attachments and backup policies of volumes"_s; }

private:
    static void writeZone(StorageArguments &call)
    {
        const RuntimeView &runtime = call.root.runtime;
        const SourceList why = call.runtime(u"networking"_s) + SourceList{call.own(u"availability_zone"_s)};
        const QString zone = call.storage.zone.isEmpty() ? runtime.zone : call.storage.zone;
        if (zone.isEmpty())
            call.addIfSet("subnet_id", runtime.subnet, why);
        else
            call.add("availability_zone", zone, why);
    }
};

} // namespace

const StorageType &ebsStorageType()
{
    static const EbsStorage type;
    return type;
}

} // namespace csis::aws
