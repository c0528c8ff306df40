// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/deployment.h"
#include "workers/instances/awsview.h"

namespace csis::runs {

/// Adds the storages that meta-state has as applied, with their snapshots.
void addStorageStatus(operations::DeploymentStatus &status, AwsView &aws, const operations::Reality &reality);

} // namespace csis::runs
