// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/deployment.h"
#include "workers/instances/awsview.h"

namespace csis::runs {

/// Adds a problem for each reason why AWS does not carry out an applied backup or schedule: a missing role,
/// or a policy in error. What could not be checked is a warning.
void checkScheduledWork(AwsView &view, operations::DeploymentStatus &status);

} // namespace csis::runs
