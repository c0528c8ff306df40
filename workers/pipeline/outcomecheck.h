// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/decisions.h"

namespace csis::runs {

/// Fails an apply after which someone keeps access that the configuration has taken away.
StageResult requireRevocations(const Checkout &checkout, const Decided &decided);

/// Fails `apply` if it has held changes back only because `apply_storage` or `apply_instances` is missing.
StageResult requireApplyKeys(const Checkout &checkout, const Decided &decided);

} // namespace csis::runs
