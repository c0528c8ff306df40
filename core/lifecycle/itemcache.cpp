// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/itemcache.h"

#include "core/aws/storagemodule.h"
#include "core/lifecycle/readmodels.h"

namespace csis::lifecycle {

const ItemCache::Storage &ItemCache::storage(const aws::StorageRootView &root, const aws::StorageView &view)
{
    Storage &known = m_storages[view.name];
    if (known.root != root || known.view != view)
        known = {root, view, aws::storageFile(root, view), storageEntry(root, view)};
    return known;
}

const ItemCache::Instance &ItemCache::instance(const aws::Scope &scope, const aws::InstanceRootView &root,
                                               aws::InstanceView view)
{
    Instance &known = m_instances[view.name];
    const auto record = scope.meta.launchParams.constFind(view.name);
    const auto recorded = record == scope.meta.launchParams.cend() ? std::nullopt : std::optional(*record);
    if (known.made && known.root == root && known.made->view == view && known.recorded == recorded &&
        known.declared.run == scope.runId)
        return known;
    aws::InstanceFiles files = aws::instanceFiles(root, view);
    const meta::LaunchParameters declared =
        aws::launchParameters(root, view, files.userDataSha256, scope.runId);
    const Fragment entry = launchEntry(root, view, recordedParameters(view, declared, scope.meta));
    return known = {root, std::make_shared<const aws::MadeInstance>(std::move(view), std::move(files)),
                    declared, recorded, entry};
}

void ItemCache::keepOnly(const config::Configuration &configuration)
{
    std::erase_if(m_storages, [&](const auto &entry) { return !configuration.storage(entry.first); });
    std::erase_if(m_instances, [&](const auto &entry) { return !configuration.instance(entry.first); });
}

} // namespace csis::lifecycle
