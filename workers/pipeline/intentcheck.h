// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/decisions.h"

namespace csis::runs {

/// Reports the destroys that need a decision from the user, and fills `removals` and `lateBlocks`. They fail
/// a run that plans, and are warnings otherwise.
StageResult checkIntent(const Checkout &checkout, const AccountIds &accounts, Decisions &decisions);

/// What becomes of a removed item. It asks AWS whether that still exists.
events::Note removalNote(const Checkout &checkout, const AccountIds &accounts,
                         const QList<lifecycle::Root> &roots, const lifecycle::RemovalDecision &removal);

} // namespace csis::runs
