// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/checkout.h"

namespace csis::runs {

/// Gives a new project its copy of the modules, and upgrades the copies that match an earlier release.
StageResult prepareModules(Checkout &checkout);

} // namespace csis::runs
