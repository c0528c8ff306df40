// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/findings.h"

namespace csis::rules {

/// The rule instance.schedule.
void checkSchedules(const Subject &subject, Findings &findings);

} // namespace csis::rules
