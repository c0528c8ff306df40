// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"
#include "core/aws/storageviews.h"
#include "core/terraform/effectkind.h"

namespace csis::aws {

/// An ID that a mount needs.
struct MountVariable
{
    QString attribute; ///< of the storage's entry in the launch script's template variables
    QString part;      ///< the resource of the storage's module that has this ID
};

/// What differs between EBS, EFS and S3 besides their settings: mounting, removal and drift.
class StorageType
{
public:
    /// `capability` is "ebs", "efs" or "s3".
    static const StorageType &of(const QString &capability);

    StorageType() = default;
    virtual ~StorageType() = default;
    Q_DISABLE_COPY_MOVE(StorageType)

    /// The address, within the module, of the resource that holds the data.
    virtual QString dataAddress() const = 0;

    /// Empty if nothing is mounted.
    virtual QList<MountVariable> mountVariables(const InstanceView &instance,
                                                const MountView &mount) const = 0;
    /// The words between the IDs and the path in a `mount` entry of the declaration.
    virtual QStringList mountOptions(const InstanceView &, const MountView &) const { return {}; }

    /// The side effect that must precede the storage's deletion.
    virtual terraform::EffectKind effectBeforeDeletion() const
    {
        return terraform::EffectKind::CheckDetached;
    }
    /// Whether the configuration still asks for a recorded resource of the module. Those that it may drop
    /// hold no data.
    virtual bool declaresPart(const StorageView &storage, const QString &part) const = 0;
    /// The ID by which a recorded resource is imported; empty if it is created again instead.
    virtual QString importId(const StorageRootView &, const StorageView &storage, const QString &part) const
    {
        return storage.recorded.parts.value(part);
    }
};

const StorageType &ebsStorageType();
const StorageType &efsStorageType();
const StorageType &s3StorageType();

/// The tags of the builder and the storage.
model::Tags declaredTags(const StorageRootView &root, const StorageView &storage);

} // namespace csis::aws
