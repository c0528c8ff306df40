// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

// What `plan --out` saves, and what `apply --approved` accepts.
namespace csis::runs {

/// The key in that file of a root module's parent step.
QString reviewKey(const RunContext &context, const QString &step);

/// Identifies the configuration, and the pending changes of a root module with the resources that they
/// concern.
QString forecastDigest(const RunContext &context, const QString &root);

/// With --approved, a plan must be the reviewed one. If the review could not plan this root module yet, it
/// must stay within the reviewed forecast. `root` is its parent step.
QList<gate::Block> unreviewedBlocks(const RunContext &context, const events::Step &root,
                                    const gate::PlanTerms &terms, const events::Gate &gate,
                                    const QString &planJson);

} // namespace csis::runs
