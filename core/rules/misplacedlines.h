// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/fixes.h"

namespace csis::rules {

/// The fixes for a problem that arose because an entry or a key was indented into the wrong block. Each moves
/// the lines, with their comments, to a block that has all their keys.
struct MoveFixes
{
    QList<Fix> likely;   ///< a key does not exist where it is, but exists there
    QList<Fix> possible; ///< only a name is unknown, which may be misspelled instead
};

MoveFixes moveFixesOf(const Ground &ground, const Diagnostic &problem);

} // namespace csis::rules
