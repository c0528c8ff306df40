// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/applied.h"
#include "workers/pipeline/decisions.h"

namespace csis::runs {

/// What the phases of a run have returned. A phase that did not run has left its value empty.
struct RunRecord
{
    const Observation &seen;
    const Decisions &decisions;
    const Applied &applied;
};

/// The summary as far as the request decides it.
lifecycle::Summary requestedSummary(const Checkout &checkout);
lifecycle::Summary summaryOf(const Checkout &checkout, const RunRecord &record);

/// Adds a finished run to the journal, meta-state/runs.yaml. Fails the run if that is not possible.
StageResult writeJournal(const Checkout &checkout, const RunRecord &record, bool ok);

/// Adds the result to the summary, and writes it to the run's folder and the generation directory.
void writeSummary(const Checkout &checkout, lifecycle::Summary &summary, bool ok);

/// Commits the generated files and meta-state. Fails the run if they hold a secret.
StageResult commitRun(const Checkout &checkout, lifecycle::Summary &summary);

} // namespace csis::runs
