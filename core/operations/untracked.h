// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/live/resources.h"
#include "core/meta/records.h"

#include <functional>

namespace csis::operations {

/// A resource that has the tags of a declared storage or instance, and whose ID meta-state does not record.
/// An apply leaves one when it is killed before it can save its state.
struct Untracked
{
    model::ItemRef item;
    QString id;
    QString runtime = {}; ///< only findUnrecorded() sets it

    /// Whether it is the fixed address of that instance.
    bool isAddress() const { return id.startsWith(u"eipalloc-"); }
};

/// Lists all resources of a type ("ebs", "efs", "instance" or "address") in a runtime's region.
using ResourceLister =
    std::function<Result<QList<live::Resource>>(const QString &runtime, const QString &type)>;

/// Finds the untracked resources of `items`. Buckets have none, because their names are unique.
Result<QList<Untracked>> findUntracked(const config::Configuration &configuration,
                                       const meta::MetaState &meta, const QList<model::ItemRef> &items,
                                       const ResourceLister &list);

/// Finds every instance, volume and address that has the project's tag and no record, whether or not an entry
/// has its name. The item is named after its Name tag.
Result<QList<Untracked>> findUnrecorded(const config::Configuration &configuration,
                                        const meta::MetaState &meta, const ResourceLister &list);

/// A sentence on one of those, with the ways to keep or delete it.
QString describeUnrecorded(const config::Configuration &configuration, const Untracked &resource);

} // namespace csis::operations
