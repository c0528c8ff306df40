// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/storagetype.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

/// A bucket, with a prefix for each group.
class S3Storage : public StorageType
{
public:
    QString dataAddress() const override { return u"aws_s3_bucket.this"_s; }

    QList<MountVariable> mountVariables(const InstanceView &, const MountView &) const override { return {}; }

    terraform::EffectKind effectBeforeDeletion() const override { return terraform::EffectKind::Empty; }

    bool declaresPart(const StorageView &storage, const QString &part) const override
    {
        if (part.startsWith("aws_s3_object.group_prefix["_L1))
            return storage.allowedGroups.contains(part.section(u'"', 1, -2));
        if (part.startsWith("aws_s3_bucket_versioning."_L1))
            return storage.backup.has_value();
        if (part.startsWith("aws_s3_bucket_lifecycle_configuration."_L1))
            return storage.backup || !storage.lifecycle.isEmpty();
        return storage.publicRead || !part.endsWith(".public_read[0]"_L1);
    }

    // The empty objects that mark prefixes are written again.
    QString importId(const StorageRootView &root, const StorageView &storage,
                     const QString &part) const override
    {
        return part.startsWith("aws_s3_object."_L1) ? QString() : bucketOf(root, storage);
    }
};

} // namespace

const StorageType &s3StorageType()
{
    static const S3Storage type;
    return type;
}

} // namespace csis::aws
