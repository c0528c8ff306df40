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

    bool declaresPart(const StorageView &storage, const QString &part) const override
    {
        return storage.backup || !part.startsWith("aws_dlm_lifecycle_policy."_L1);
    }

    model::Tags moduleTags(const StorageRootView &root, const StorageView &storage) const override
    {
        model::Tags tags{{u"Name"_s, storage.name}};
        if (storage.backup)
            tags.insert(u"csis_backup"_s, root.backupRole + u'/' + storage.name);
        return tags;
    }

    QString uncompared() const override { return u"the attachments and backup policies of volumes"_s; }
};

} // namespace

const StorageType &ebsStorageType()
{
    static const EbsStorage type;
    return type;
}

} // namespace csis::aws
