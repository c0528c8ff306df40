// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/reality.h"
#include "workers/runs/machines.h"

namespace csis::runs {

/// `state import --storage`: adapts the storage's entry to an existing resource, which the next apply then
/// imports.
CommandAnswer importStorage(const TreeOptions &options, const QString &name, const QString &id);

/// Does the same for each unrecorded storage that was found by its name and lacks the project's tag, and
/// removes it from `reality`.
CommandAnswer importForeignStorages(const TreeOptions &options, const LoadedTree &tree,
                                    operations::Reality &reality);

} // namespace csis::runs
