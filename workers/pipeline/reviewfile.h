// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/applied.h"
#include "workers/pipeline/decisions.h"

// What `plan --out` saves, and what `apply --approved` accepts.
namespace csis::runs {

/// The key in that file of a root module's parent step.
QString reviewKey(const RunRequest &request, const QString &step);

/// Identifies the configuration, and the pending changes of a root module with the resources that they
/// concern.
QString forecastDigest(const LoadedTree &tree, const events::Forecast &forecast, const QString &root);

/// How much less than its reviewed plan a plan may do by now. `hasDeviated` says that the run has revoked
/// access already, or that a step has failed.
gate::Leeway leewayAfter(const Applied &soFar, bool hasDeviated);

/// With --approved, a plan must be the reviewed one. If the review could not plan this root module yet, it
/// must stay within the reviewed forecast. `root` is its parent step.
QList<gate::Block> blocksOfReviewFile(const RunRequest &request, const RunForecast &forecast,
                                      gate::Leeway leeway, const events::Step &root,
                                      const gate::PlanTerms &terms, const events::Gate &gate,
                                      const QString &planJson);

} // namespace csis::runs
