// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"
#include "workers/runs/runcontext.h"

namespace csis::runs {

/// Compares meta-state with the backends before a run plans. A checkout whose history lacks a recorded apply
/// stops the run, unless that was asked to update meta-state. Any other is updated. Returns false
/// after failing the run.
bool checkBackends(RunContext &context);

/// `state sync`: updates meta-state from the backends. With `dryRun` it only says what has changed.
CommandAnswer syncMetaState(const TreeOptions &options, bool dryRun);

struct BackendComparison
{
    QStringList missed;   ///< what was applied since meta-state was last updated, one sentence each
    QStringList problems; ///< why a backend could not be compared
};

/// What `state sync` would find. Takes no lock and writes nothing in the project. The sentences can contain
/// decrypted values.
BackendComparison compareWithBackends(const LoadedTree &tree, const TreeOptions &options);

/// Whether validation finds the backend settings wrong or unsafe. They must not be used then.
bool hasBackendErrors(const LoadedTree &tree, const QProcessEnvironment &environment);

} // namespace csis::runs
