// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/runsession.h"

namespace csis::runs {

/// Says which setting keeps these root modules from being applied, and offers to apply their runtime once.
void noteHeldBack(const RunSession &session, const QList<lifecycle::Root> &roots);

} // namespace csis::runs
