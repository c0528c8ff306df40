// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/efsoptions.h"

#include "core/base/names.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QString defaultMountTargets(const config::Configuration &configuration, const meta::MetaState &meta,
                            const model::Storage &storage)
{
    if (!adoptedFileSystem(storage, meta).isEmpty())
        return u"existing"_s;
    for (const QString &name : QStringList{storage.name} + storage.movedFrom) {
        if (const QString state = meta.storageState.value(safeName(name)).state;
            !state.isEmpty() && state != "destroyed"_L1) {
            const meta::Resources resources(meta);
            const QString applied =
                resources.record()[storage.kind][safeName(name)][u"settings"_s][u"mount_targets"_s].text();
            return applied == "attached"_L1 ? applied : u"create"_s;
        }
    }
    return configuration.modules.admitsAttached ? u"attached"_s : u"create"_s;
}

} // namespace

QString EfsOptions::mountTargets() const
{
    return admitsAttachedOnly ? u"attached"_s : createsMountTargets ? u"create"_s : u"existing"_s;
}

QString adoptedFileSystem(const model::Storage &storage, const meta::MetaState &meta)
{
    if (storage.fileSystemId.isEmpty())
        return {};
    const meta::StorageRecord record = meta.storageState.value(storage.name);
    const bool exists = record.state == "active"_L1 || record.state == "retained"_L1;
    // The Python program does not record an adoption. Our first apply does.
    const bool hasOwn =
        exists && !record.facts.contains(u"adopted"_s) && meta::appliedRoots(meta).contains(storage.type);
    return hasOwn ? QString() : storage.fileSystemId;
}

EfsOptions efsOptionsOf(const config::Configuration &configuration, const meta::MetaState &meta,
                        const model::Storage &storage)
{
    const yaml::Node written = storage.node.find(u"mount_targets");
    const QString targets = written.isMissing() || written.isNull()
                                ? defaultMountTargets(configuration, meta, storage)
                                : written.text();
    return {targets != "existing"_L1, storage.node.find(u"mount_policy").text() == "access-points"_L1,
            targets == "attached"_L1};
}

} // namespace csis::aws
