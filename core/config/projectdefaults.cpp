// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/projectdefaults.h"

#include <algorithm>

namespace csis::config {
namespace {

// Modules that cannot be read may be the Python program's, unless the project has keys which that one lacks.
bool hasOurModules(const Configuration &configuration)
{
    if (configuration.modules.isRead)
        return configuration.modules.publishesAccounts;
    const auto hasStockImage = [](const model::Item &item) {
        return item.node.entry(u"stock_image") != nullptr;
    };
    return configuration.settings.config.bakeImages ||
           std::ranges::any_of(configuration.images, hasStockImage) ||
           std::ranges::any_of(configuration.builders.value(BuilderClass::Os),
                               [&](const BuilderPtr &builder) { return hasStockImage(*builder); });
}

// An adopted file system keeps its own policy, and the Python program's EFS module has no backups.
void backUpHomes(Configuration &configuration)
{
    QSet<QString> homes;
    for (const model::Instance &instance : std::as_const(configuration.instances)) {
        if (!instance.ephemeral && !instance.storages.isEmpty() && instance.storages.last().isHome)
            homes.insert(instance.storages.last().storage);
    }
    for (model::Storage &storage : configuration.storages) {
        if (homes.contains(storage.name) && !storage.backup && storage.fileSystemId.isEmpty() &&
            (configuration.modules.admitsAttached ||
             !configuration.builderAs<model::EfsBuilder>(BuilderClass::Storage, storage.type)))
            storage.backup.emplace();
    }
}

} // namespace

void setProjectDefaults(Configuration &configuration)
{
    const auto isUnset = [&](QStringView key) {
        const yaml::Node value = configuration.settings.configNode.find(key);
        return value.isMissing() || value.isNull();
    };
    model::ConfigMap &keys = configuration.settings.config;
    if (isUnset(u"use_state_backends"))
        keys.useStateBackends = !configuration.builders.value(BuilderClass::StateBackend).isEmpty();
    if (isUnset(u"apply_release")) // the tag protects a release from the retention of another checkout
        keys.applyRelease.on = keys.bakeImages;
    if (isUnset(u"live_updates"))
        keys.liveUpdates = hasOurModules(configuration);
    if (isUnset(u"csis_config_tag"))
        keys.csisConfigTag = hasOurModules(configuration);
    configuration.modules.admitsAttached &= hasOurModules(configuration);
    if (hasOurModules(configuration))
        backUpHomes(configuration);
}

} // namespace csis::config
