// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/storagetype.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

/// A block volume that is attached to one instance.
class EbsStorage : public StorageType
{
public:
    QString dataAddress() const override { return u"aws_ebs_volume.this"_s; }

    QList<MountVariable> mountVariables(const InstanceView &, const MountView &) const override
    {
        return {{u"volume_id"_s, dataAddress()}};
    }

    QStringList mountOptions(const InstanceView &, const MountView &mount) const override
    {
        return {mount.device, mount.shareMode, mount.mayFormat ? u"new"_s : u"used"_s};
    }

    bool declaresPart(const StorageView &storage, const QString &part) const override
    {
        return storage.backup || !part.startsWith("aws_dlm_lifecycle_policy."_L1);
    }
};

} // namespace

const StorageType &ebsStorageType()
{
    static const EbsStorage type;
    return type;
}

} // namespace csis::aws
