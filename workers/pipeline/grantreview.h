// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accountsurvey.h"

namespace csis::runs {

/// Blocks each entry of `access` that an existing role lacks in AWS, unless the checkout shows that it is new
/// or the user confirms it. It may have been withdrawn without a record.
QList<lifecycle::Block> unprovenGrantBlocks(const RunContext &run, const AccountSurvey &survey);

} // namespace csis::runs
