// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/drift.h"
#include "workers/instances/awsview.h"

#include <QProcessEnvironment>

namespace csis::runs {

/// Adds what the roles, the state bucket, the endpoints and the budget lack in AWS. An account that cannot be
/// compared is listed as such.
void addAccountDrift(operations::StateReport &report, AwsView &view);

} // namespace csis::runs
