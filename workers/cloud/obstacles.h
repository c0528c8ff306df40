// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/bootstraproot.h"
#include "workers/cloud/awsclient.h"

// The checks that `bootstrap` and `validate --account` share. A request that fails is an error.
namespace csis::cloud {

/// The DNS settings that keep the runtime's instances from reaching SSM or EFS.
Result<QList<live::Obstacle>> networkObstacles(const AwsClient &client, const aws::BootstrapInputs &needs);

/// The existing instance roles with a managed SSM policy that can read all of Parameter Store.
Result<QList<live::Obstacle>> roleObstacles(const AwsClient &client, const aws::BootstrapInputs &needs);

} // namespace csis::cloud
