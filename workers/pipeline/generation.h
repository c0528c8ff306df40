// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/decisions.h"

namespace csis::runs {

// The generated files of a run, and the steps that follow from them.

/// Generates the files, announces the steps and writes the files. Meta-state is locked meanwhile.
StageResult generate(Checkout &checkout, const PowerStates &power, Decisions &decisions);
StageResult checkTools(const Checkout &checkout, const QList<lifecycle::Root> &roots);
/// Has OpenTofu format and validate the files, in a run that does not plan.
StageResult validateFiles(const Checkout &checkout, Decisions &decisions);
/// Brings the files up to date after an apply.
StageResult regenerate(Checkout &checkout, const Decided &decided, const QStringList &appliedRoots);
/// Returns the aliases that no instance has used to the pool.
void returnAliases(const Checkout &checkout, const QList<operations::DrawnAlias> &drawn);

} // namespace csis::runs
