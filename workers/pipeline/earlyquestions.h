// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/catchup.h"

namespace csis::runs {

/// Does `work` while other threads open `backends` and ask what the later checks of the run will ask, if
/// nothing changes until then. Those checks keep their order, and find their answers in cloud::SharedAnswers.
/// `work` must not change the checkout.
StageResult whileAskingAhead(const Checkout &checkout, Observation seen, OpenBackends &backends,
                             const std::function<StageResult()> &work);

} // namespace csis::runs
