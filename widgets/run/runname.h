// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/pastrun.h"

namespace csis::run {

/// What a run set out to change, with the most serious first, as in "Delete scratch · Update web".
QString runName(const desk::PastRun &run);

} // namespace csis::run
