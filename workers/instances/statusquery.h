// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/deployment.h"
#include "workers/instances/deployedproject.h"

namespace csis::runs {

/// The state of the named instances, or of all that are declared or recorded.
operations::StatusReport instanceStatus(const DeployedProject &project, const QStringList &names);

} // namespace csis::runs
