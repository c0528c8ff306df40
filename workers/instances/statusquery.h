// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/deployment.h"
#include "workers/instances/deployedproject.h"

namespace csis::runs {

/// The parts of a status that take a request for each instance.
struct StatusDetail
{
    bool isQuick = false;       ///< without the reason of an idle stop, and without the roles
    bool asksInstances = false; ///< for a new report, which says who is logged in
};

/// The state of the named instances, or of all that are declared or recorded.
operations::StatusReport instanceStatus(const DeployedProject &project, const QStringList &names,
                                        StatusDetail detail = {});

} // namespace csis::runs
