// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"

namespace csis::runs {

struct ConnectRequest
{
    TreeOptions tree;
    QString instance; ///< a name, host name or alias
    QString user;     ///< log in as this user over SSH; empty: a Session Manager shell
    QString identityFile;
    QStringList command; ///< requires `user`
    bool printOnly = false;
};

/// Opens a session on an instance through SSM and returns the session's exit code.
CommandAnswer connectToInstance(const ConnectRequest &request);

} // namespace csis::runs
