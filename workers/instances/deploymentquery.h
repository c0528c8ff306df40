// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/deployment.h"
#include "workers/instances/deployedproject.h"
#include "workers/instances/statusquery.h"
#include "workers/runs/tree.h"

namespace csis::runs {

/// `status --all`: asks AWS and the backends what is deployed. It takes no lock and writes nothing in the
/// project. Every failure, even a project that does not load, is a sentence in `problems`.
operations::DeploymentStatus queryDeployment(const DeployedProject &project, StatusDetail detail = {});

} // namespace csis::runs
