// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/verdict.h"

namespace csis::live {

/// The verdict with the problems that Studio lists. The editor tints harmless pending changes instead, and
/// instances that lack the same revocation share one warning.
rules::Verdict withShownProblems(rules::Verdict verdict);

} // namespace csis::live
