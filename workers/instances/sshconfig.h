// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"

namespace csis::runs {

struct SshConfigRequest
{
    TreeOptions tree;
    QString user;
    QString identityFile;
    QString prefix; ///< of each host's name
    QString file;   ///< empty: only print the entries
};

/// Writes a `Host` entry for each launched instance. A file that this command did not write is never
/// replaced.
CommandAnswer writeSshConfig(const SshConfigRequest &request);

} // namespace csis::runs
