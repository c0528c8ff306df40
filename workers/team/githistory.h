// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/sharedrecords.h"
#include "workers/runs/tree.h"

namespace csis::runs {

/// HEAD, if it holds exactly the configuration that was loaded. Empty otherwise, and outside a repository.
QString committedConfiguration(const LoadedTree &tree);

/// Whether HEAD descends from the configuration that wrote `records`: from its commit, or from one that has
/// its run in meta-state/runs.yaml. Whatever differs from that configuration is then a deliberate edit.
bool isInHistory(const QString &project, const lifecycle::SharedRecords &records);

} // namespace csis::runs
