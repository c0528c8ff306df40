// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/observation.h"

namespace csis::runs {

/// Adds to `options.leftovers` the parts that exist in AWS and in no state: schedules, parameters, backup
/// policies, access points, mount targets and security groups. None holds data, so none needs a question of
/// its own. Returns the notes for the user.
QList<events::Note> findLeftParts(const Checkout &checkout, const Observation &seen,
                                  lifecycle::RunOptions &options, bool hasLeftAddress);

} // namespace csis::runs
