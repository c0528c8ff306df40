// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/decisions.h"

namespace csis::runs {

/// The second phase. It settles what is to be deployed, removed and taken over, asks the user where that is
/// open, validates it, writes the generated files and sends the forecast. It changes nothing in AWS. If it
/// ends the run, it has reported why, and its error is what it had decided until then.
std::expected<Decided, Decisions> decide(Checkout &checkout, const Observed &observed);

} // namespace csis::runs
