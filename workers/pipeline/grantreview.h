// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accountsurvey.h"
#include "workers/pipeline/observation.h"

namespace csis::runs {

/// Blocks each entry of `access` that an existing role lacks in AWS, unless the checkout shows that it is new
/// or the user confirms it. It may have been withdrawn without a record.
StageResult reviewGrants(const Checkout &checkout, const Observation &seen, const QStringList &restoredUsers,
                         const AccountSurvey &survey);

} // namespace csis::runs
