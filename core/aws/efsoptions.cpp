// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/efsoptions.h"

using namespace Qt::StringLiterals;

namespace csis::aws {

QString adoptedFileSystem(const model::Storage &storage, const meta::MetaState &meta)
{
    if (storage.fileSystemId.isEmpty())
        return {};
    const meta::StorageRecord record = meta.storageState.value(storage.name);
    const bool exists = record.state == "active"_L1 || record.state == "retained"_L1;
    return exists && !record.facts.contains(u"adopted"_s) ? QString() : storage.fileSystemId;
}

EfsOptions efsOptionsOf(const model::Storage &storage, bool adopted)
{
    const QString targets = storage.node.find(u"mount_targets").text();
    return {adopted ? targets == "create"_L1 || targets == "attached"_L1 : targets != "existing"_L1,
            storage.node.find(u"mount_policy").text() == "access-points"_L1, targets == "attached"_L1};
}

} // namespace csis::aws
