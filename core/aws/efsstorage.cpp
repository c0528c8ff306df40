// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/pythonmodules.h"
#include "core/aws/storagetype.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

/// A shared file system, with an access point for each group.
class EfsStorage : public StorageType
{
public:
    QString dataAddress() const override { return u"aws_efs_file_system.this[0]"_s; }

    QList<MountVariable> mountVariables(const InstanceView &instance, const MountView &mount) const override
    {
        if (mount.isPlainNfs())
            return {{u"file_system_id"_s, dataAddress()}};
        const QString point = usesPublicAccessPoint(instance, mount)
                                  ? u"aws_efs_access_point.public_read[0]"_s
                                  : accessPointOf(instance.group);
        return {{u"file_system_id"_s, dataAddress()}, {u"access_point_id"_s, point}};
    }

    QStringList mountOptions(const InstanceView &instance, const MountView &mount) const override
    {
        if (mount.isPlainNfs())
            return {u'/' + instance.group, mount.shareMode, mount.nfsDomain};
        return {usesPublicAccessPoint(instance, mount) ? u"-"_s : mount.shareMode,
                instance.identity && !instance.identity->iamRole.isEmpty() ? u"iam"_s : u"-"_s};
    }

    bool declaresPart(const StorageView &storage, const QString &part) const override
    {
        if (ownPartName(part).startsWith("aws_efs_access_point.this["_L1))
            return storage.allowedGroups.contains(part.section(u'"', 1, -2));
        if (part.startsWith("aws_efs_backup_policy."_L1))
            return storage.backup.has_value();
        return storage.publicRead || !part.endsWith(".public_read[0]"_L1);
    }

private:
    static QString accessPointOf(const QString &group)
    {
        return u"aws_efs_access_point.this[%1]"_s.arg(QString::fromUtf8(hcl::quoted(group)));
    }
};

} // namespace

const StorageType &efsStorageType()
{
    static const EfsStorage type;
    return type;
}

} // namespace csis::aws
