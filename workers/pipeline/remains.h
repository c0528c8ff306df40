// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/estimate.h"
#include "core/operations/deployment.h"
#include "workers/cloud/leftovers.h"
#include "workers/instances/awsview.h"

namespace csis::runs {

/// What a project still has in AWS.
struct Remains
{
    cost::Estimate estimate; ///< an item's name is the resource's ID, and its title the Name tag
    QStringList problems;    ///< the list is incomplete unless this is empty
    QStringList notes;
    QList<cloud::Leftover> resources;          ///< in the order of the estimate's items
    QList<const model::AwsRuntime *> runtimes; ///< likewise
};

/// Asks each runtime's account.
Remains findRemains(AwsView &view, bool withRoles = true);

/// The positions in `remains` of what is billed besides the instances and storages that `status` lists.
QList<qsizetype> billedBesides(const Remains &remains, const LoadedTree &tree,
                               const operations::DeploymentStatus &status);

/// Sets `status.billed` to what remains besides the instances and storages that `status` lists.
void addBilledResources(AwsView &view, operations::DeploymentStatus &status);

} // namespace csis::runs
