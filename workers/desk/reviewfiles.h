// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/runreview/reviewbuilder.h"

namespace csis::desk {

/// Reads a plan's JSON file and prices it from the cache. A failure is reported in PlanDetails::error.
runreview::PlanDetails readPlanDetails(const QString &path);

/// Reads a run from `.csis/runs`. An empty `id` selects the latest run.
Result<runreview::ReviewBuilder> readRun(const QString &project, const QString &id);

} // namespace csis::desk
