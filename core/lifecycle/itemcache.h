// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceroot.h"
#include "core/lifecycle/recordtext.h"

#include <unordered_map>

namespace csis::lifecycle {

/// The generated text of each storage and instance, kept from one keystroke to the next. The views hold all
/// that a text depends on, so it is used again exactly if they are equal.
class ItemCache
{
public:
    struct Storage
    {
        aws::StorageRootView root;
        aws::StorageView view;
        terraform::EmittedFile file;
        Fragment entry; ///< of storage.yaml
    };
    struct Instance
    {
        aws::InstanceRootView root;
        aws::MadeInstancePtr made;
        meta::LaunchParameters declared;
        std::optional<meta::LaunchParameters> recorded;
        Fragment entry; ///< of launch-params.yaml
    };

    const Storage &storage(const aws::StorageRootView &root, const aws::StorageView &view);
    const Instance &instance(const aws::Scope &scope, const aws::InstanceRootView &root,
                             aws::InstanceView view);
    /// Drops the items that are no longer declared.
    void keepOnly(const config::Configuration &configuration);

private:
    std::unordered_map<QString, Storage> m_storages;
    std::unordered_map<QString, Instance> m_instances;
};

} // namespace csis::lifecycle
