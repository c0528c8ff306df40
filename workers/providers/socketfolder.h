// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/filelock.h"

#include <QTemporaryDir>

namespace csis::providers {

/// A temporary directory that only this user can enter, with a path short enough for Unix sockets.
class SocketFolder
{
public:
    /// Also removes the directories of programs that were killed. Error "reuse.socket".
    static Result<SocketFolder> create();

    QString path() const { return m_folder.path(); }
    QString relaySocket() const;

private:
    SocketFolder(process::FileLock inUse, QTemporaryDir folder);

    process::FileLock m_inUse;
    QTemporaryDir m_folder;
};

} // namespace csis::providers
