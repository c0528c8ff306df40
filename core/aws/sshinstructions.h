// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/directssh.h"

namespace csis::aws {

/// Marks a file that a later run may replace.
inline constexpr QLatin1StringView sshInstructionsMark{"Written by `cs-image-system ssh-instructions`."};

/// An instance in the instructions.
struct SshDestination
{
    SshEndpoint endpoint;
    QString hours; ///< when it runs; empty without a schedule
};

/// One page for all users, on any operating system. It names nobody, and has no secret.
QString sshInstructions(const QString &project, const QList<SshDestination> &destinations);

} // namespace csis::aws
