// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/rules.h"

namespace csis::rules {

/// Reports the names that the generated files would use as identifiers, but that are none.
void checkIdentifiers(const Subject &subject, Findings &findings);

} // namespace csis::rules
