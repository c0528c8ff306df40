// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/blockgraph.h"
#include "core/stateless/planview.h"
#include "core/stateless/projection.h"

namespace csis::stateless {

/// A resource that a plan destroys.
struct Destroyed
{
    Seed *seed = nullptr;
    bool isDeclared = false; ///< OpenTofu takes its dependencies from the configuration
    bool isLeftover = false; ///< it never had a block, or has no tags to tell which
};

/// Higher layers are destroyed first.
int layerOf(const Address &address);

/// Gives the seeds the dependencies and the `create_before_destroy` that a state would have remembered.
void orderDestroys(const QList<Destroyed> &resources, const PlanView &view, const BlockGraph &graph);

} // namespace csis::stateless
