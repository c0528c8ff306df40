// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"

namespace csis::runs {

struct UnmountRequest {
    TreeOptions tree;
    QString instance;
    QString storage;
    QString mountPoint; ///< an encrypted value is opened
    QString workdir;    ///< the root's folder: the receipt is written below it
    bool confirm = false; ///< take the caller's word that nothing is mounted
    bool recheck = false; ///< keep a receipt unless it rests on the instance being stopped
    int timeout = 300;    ///< seconds
    std::function<void(const QString &)> progress;
};

/// Makes a machine let go of a storage and leaves the receipt that the gate asks for. A receipt that stood there is gone
/// first, so that one of an earlier unmount never counts; only what a person confirmed for this very machine does.
CommandAnswer unmountStorage(const UnmountRequest &request, const QProcessEnvironment &environment);

} // namespace csis::runs
