// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/storagetype.h"

#include "core/aws/addresses.h"

using namespace Qt::StringLiterals;

namespace csis::aws {

const StorageType &StorageType::of(const QString &capability)
{
    if (capability == "ebs"_L1)
        return ebsStorageType();
    return capability == "efs"_L1 ? efsStorageType() : s3StorageType();
}

QString dataAddress(const QString &capability)
{
    return StorageType::of(capability).dataAddress();
}

model::Tags declaredTags(const StorageRootView &root, const StorageView &storage)
{
    model::Tags tags = root.tags;
    for (const auto &[key, value] : storage.tags.asKeyValueRange()) {
        if (key != "csis_config"_L1 || !root.tags.contains(key))
            tags.insert(key, value);
    }
    return tags;
}

} // namespace csis::aws
