// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/identity.h"
#include "core/stateless/lint.h"

namespace csis::stateless {

/// A block whose resources have no tags, and are the estate's only through their parent.
struct UntaggedBlock
{
    QString declaration;
    const TypeRow *row = nullptr;
    Location where;
    bool hasInstances = false; ///< false: it may have none
};

/// The part of EstateMembers::revealRemovalOf() that the configuration decides, for a run without records.
/// Adds an error for a block that every plan rejects, and leaves one undecided if a plan may reject it.
void checkOwners(const QList<UntaggedBlock> &blocks, Inspection &inspection);

} // namespace csis::stateless
