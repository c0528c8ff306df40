// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/sshentries.h"
#include "workers/instances/deployedproject.h"

namespace csis::runs {

struct SshConfigRequest
{
    QString user;
    QString identityFile;
    QString prefix; ///< of each host's name
    QString file;   ///< empty: only print the entries
    /// If set, the entries look up their instances by tag, and AWS is not contacted now.
    std::optional<aws::ClientSystem> portableTo;
    std::optional<QString> profile; ///< for portable entries, instead of the runtime's
    std::optional<QString> member;  ///< replaces `user`, and selects the instances; needs `portableTo`
    QString kitFolder;              ///< needs `member` or `isForAllMembers`
    bool isForAllMembers = false;   ///< each gets a directory in `kitFolder`
    bool isDryRun = false;
};

/// Writes a `Host` entry for each instance, or members' kits. A file that this command did not write is
/// never replaced.
CommandAnswer writeSshConfig(const DeployedProject &project, const SshConfigRequest &request);

} // namespace csis::runs
