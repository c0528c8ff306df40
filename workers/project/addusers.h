// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/userimport.h"
#include "workers/runs/machines.h"

namespace csis::runs {

struct UsersToAdd
{
    people::UserList list;
    QString group; ///< of a project in separate files; empty for the usual one
    bool isDryRun = false;
    bool skipsBadRows = false;
};

/// The exit code when the good rows were added, and bad ones were left out.
inline constexpr int exitRowsLeftOut = 4;

struct AddedUsers
{
    CommandAnswer answer; ///< what was done, without the rows that are in order
    people::UserImport import = {};
    bool isAccepted = false; ///< the rows were carried out, or would be without --dry-run
};

/// Fetches the published keys, and adds the users to the YAML. A bad row stops all, unless `skipsBadRows`.
AddedUsers addUsers(const TreeOptions &options, const UsersToAdd &request);

} // namespace csis::runs
