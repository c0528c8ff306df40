// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/appliedstate.h"
#include "workers/pipeline/checkout.h"

namespace csis::runs {

/// The provider tags a root volume after the launch, and reports no error if AWS refuses that. This fails if
/// an instance that the plan has launched lacks the project's tag there.
Result<void> requireRootTags(const Checkout &checkout, const lifecycle::Root &root,
                             const gate::DetailedPlan &plan, const lifecycle::RootState &state);

} // namespace csis::runs
