// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/instances/deployedproject.h"

namespace csis::runs {

/// Writes the page for the instances that have `ssh_from`, or prints it if `file` is empty. A file that this
/// command did not write is never replaced.
CommandAnswer writeSshInstructions(const DeployedProject &project, const QString &file);

} // namespace csis::runs
