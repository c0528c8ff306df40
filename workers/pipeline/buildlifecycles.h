// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/approvals.h"

namespace csis::runs {

/// The steps that runBuildLifecycles() will take, for the event `plan-of-run`.
QList<events::Step> buildLifecycleSteps(const Checkout &checkout);

/// Runs the lifecycles `release` and `retention`, if they were requested. Without `bake_images` it only says
/// that they are off.
StageResult runBuildLifecycles(Checkout &checkout, Approvals &approvals, Applied &applied);

} // namespace csis::runs
