// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/checkout.h"

namespace csis::runs {

/// Keeps the files of each root module that the run has applied, because the next plan overwrites them.
/// Studio compares with these copies, and says so if there is none. A failure is therefore no error.
void keepAppliedCopies(const Checkout &checkout, const lifecycle::Emission &emission,
                       const QStringList &appliedRoots);

} // namespace csis::runs
