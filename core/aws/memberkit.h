// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/sshentries.h"

namespace csis::aws {

struct KitFile
{
    QString name;
    QByteArray bytes; ///< contain SshHost::heading
    bool isExecutable = false;
};

/// What a member needs to use instances without the project: SSH entries, scripts and instructions. `hosts`
/// must not be empty. Errors: those of SshHost.
Result<QList<KitFile>> memberKit(const QList<SshHost> &hosts);

} // namespace csis::aws
