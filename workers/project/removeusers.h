// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/userlist.h"
#include "workers/runs/machines.h"

namespace csis::runs {

/// The declared users that one command removes.
struct Leavers
{
    QStringList names;
    QStringList notes = {}; ///< about those on the list who are skipped
};

/// Adds the people on a list to `named`. Administrators and former users are skipped, and any other name
/// that the project lacks is an error.
std::expected<Leavers, CommandAnswer> leaversOf(const LoadedTree &tree, const QStringList &named,
                                                const people::UserList &list);

/// Removes all of the users from the YAML, or none.
CommandAnswer removeUsers(const LoadedTree &tree, const Leavers &leavers, bool isDryRun);

} // namespace csis::runs
