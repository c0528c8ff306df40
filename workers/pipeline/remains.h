// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/estimate.h"
#include "workers/runs/tree.h"

namespace csis::runs {

/// What a project still has in AWS.
struct Remains
{
    cost::Estimate estimate; ///< an item's name is the resource's ID, and its title the Name tag
    QStringList problems;    ///< the list is incomplete unless this is empty
    QStringList notes;
};

/// Asks each runtime's account.
Remains findRemains(const LoadedTree &tree);

} // namespace csis::runs
