// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/reality.h"
#include "workers/runs/answers.h"
#include "workers/runs/tree.h"

namespace csis::runs {

/// Finds the root modules that have deployed items and no state, and records that the next apply imports
/// them. `reality` gives the IDs that the records lack. A backend that cannot be read is an error.
CommandAnswer importLostStates(const TreeOptions &options, const LoadedTree &tree,
                               const operations::Reality &reality);

} // namespace csis::runs
