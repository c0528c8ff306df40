// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/userlist.h"
#include "workers/runs/machines.h"

namespace csis::runs {

struct UsersToAdd
{
    people::UserList list;
    QString group; ///< of a project in separate files; empty for the usual one
    bool isDryRun = false;
};

/// Fetches the published keys, and adds all of the users to the YAML or none.
CommandAnswer addUsers(const TreeOptions &options, const UsersToAdd &request);

} // namespace csis::runs
