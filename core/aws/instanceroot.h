// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instancemodule.h"
#include "core/aws/storageroot.h"

#include <functional>
#include <memory>

namespace csis::aws {

/// An instance as a root sees it, with its files. Shared, since most stay as they are from one emission to the next.
struct MadeInstance {
    InstanceView view;
    InstanceFiles files;
};
using MadeInstancePtr = std::shared_ptr<const MadeInstance>;

struct InstanceRoot {
    InstanceRootView view;
    QList<MadeInstancePtr> instances;
    QStringList decommissioned; ///< recorded and no longer declared
    terraform::RootResult result;
    bool hasRetained = false; ///< a retained instance still uses the root's security group
};

/// Makes one instance; a caller may answer from memory.
using InstanceMaker = std::function<MadeInstancePtr(const InstanceRootView &, InstanceView)>;

struct InstanceOwner {
    const model::TofuInstanceBuilder *builder = nullptr;
    QList<const model::Instance *> instances;
};

/// The instance builders in declaration order with their instances.
QList<InstanceOwner> instanceOwners(const config::Configuration &configuration);

/// Instances that are recorded as launched or pinned and are no longer declared, without those already retained.
QStringList leftInstances(const Scope &scope);

/// The root of one instance builder; empty when it has no work. No destroy is allowed for the `blocked` items.
std::optional<InstanceRoot> instanceRoot(const Scope &scope, const InstanceOwner &owner,
                                         const QList<StorageOwner> &storages, const InstanceMaker &make,
                                         const QSet<model::ItemRef> &blocked = {});

} // namespace csis::aws
