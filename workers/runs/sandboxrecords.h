// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/sandboxrecords.h"
#include "workers/runs/machines.h"

namespace csis::runs {

/// Finds the entries of the real meta-state that sandbox runs wrote, going by the run folders.
operations::SplitRecords findSandboxRecords(const QString &root);

/// `sandbox move-records`: takes those entries and their local states out of the project. Everything it
/// changes is copied to .csis/moved-records first. The sandbox receives them unless it has applied something
/// itself.
CommandAnswer moveSandboxRecords(const QString &root);

} // namespace csis::runs
