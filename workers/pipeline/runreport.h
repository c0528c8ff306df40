// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// Adds a finished run to the journal, meta-state/runs.yaml. Fails the run if that is not possible.
StageResult writeJournal(RunContext &run, bool ok);
/// Completes the summary, and writes it to the run's folder and the generation directory.
void writeSummary(RunContext &run, bool ok);
/// Commits the generated files and meta-state. Fails the run if they hold a secret.
StageResult commitRun(RunContext &run);

} // namespace csis::runs
