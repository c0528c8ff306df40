// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/reality.h"
#include "workers/instances/awsview.h"

namespace csis::runs {

/// How much is asked. Each depth includes those before it.
enum class Depth {
    Listings,   ///< a fixed number of requests, whatever the size of the project
    Storages,   ///< each bucket and archive that was applied
    Parts,      ///< each resource that was applied
    Everything, ///< the AMIs, and what is declared and not applied
};

/// Asks AWS about what a project declares and records, with many requests at once. It is the only source of
/// `status`, `drift`, `cost` and a run's check for drift.
/// `readsSchedules` adds a request for each schedule at a depth that would leave them out.
operations::Reality askReality(AwsView &aws, Depth depth, bool readsSchedules = false);

/// Nothing if the storage does not exist.
Result<std::optional<live::Resource>> askStorage(AwsView &aws, const operations::Wanted &wanted);
/// For operations::findUntracked() and operations::findUnrecorded().
operations::ResourceLister listerOf(AwsView &aws);

} // namespace csis::runs
