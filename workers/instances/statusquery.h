// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/deployment.h"
#include "workers/instances/deployedproject.h"

namespace csis::runs {

/// The parts of a status that take more requests in a larger project.
struct StatusDetail
{
    bool isQuick = false;       ///< without the reason of an idle stop, the roles, and parts that no list has
    bool asksInstances = false; ///< for a new report, which says who is logged in
    bool isWhole = false;       ///< with the storages, and what runs their backups
};

/// The state of the named instances, or of all that are declared or recorded. It takes no lock and writes
/// nothing in the project. Every failure, even a project that does not load, is a sentence in `problems`.
operations::DeploymentStatus queryStatus(const DeployedProject &project, const QStringList &names,
                                         StatusDetail detail = {});

/// What differs from the last apply, as far as the listings show. It is empty if the records may be outdated.
QList<operations::Drift> listedDrift(const DeployedProject &project);

} // namespace csis::runs
