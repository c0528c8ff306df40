// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"

namespace csis::runs {

// `id` may be empty if the user has changed it in the YAML already.

/// `project rename`: keeps the project's resources under a new ID.
CommandAnswer renameProject(const TreeOptions &options, const QString &id);
/// `project new`: turns a copy into a project without resources. It moves the original's records and local
/// states aside.
CommandAnswer startNewProject(const TreeOptions &options, const QString &id);

} // namespace csis::runs
