// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/tree.h"

namespace csis::cli {

/// The options that can come before or after any command.
struct GlobalOptions
{
    QString rootDir; ///< as given
    runs::Target target = runs::Target::Cloud;
    QStringList overlays; ///< as given
    QStringList undeclare;
    bool json = false;
    bool verbose = false;
    bool locked = false;
    /// At most one of these is true. If neither was given, the command uses its own default.
    bool dryRun = false;
    bool noDryRun = false;
};

/// Resolves a path from the command line against the current directory.
QString absolutePath(const QString &path);

/// The project that the options select, with absolute paths.
runs::TreeOptions treeOptions(const GlobalOptions &global);
QString treeRoot(const GlobalOptions &global);
QStringList overlayPaths(const GlobalOptions &global);

} // namespace csis::cli
