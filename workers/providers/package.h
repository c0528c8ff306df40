// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/providers/lockfile.h"

namespace csis::providers {

/// An installed provider that matches a checksum in the lock file.
struct Package
{
    QString executable;
    QByteArray hash;
};

/// Verifies the package that `init` has installed in `dataFolder` (.terraform). The checksum is remembered in
/// `cacheFolder` for as long as the files keep their device, inode, size and times. Error "reuse.checksum".
Result<Package> verifyPackage(const QString &dataFolder, const LockedProvider &provider,
                              const QString &cacheFolder);

} // namespace csis::providers
