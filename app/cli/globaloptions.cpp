// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/globaloptions.h"

#include <QDir>

namespace csis::cli {

QString absolutePath(const QString &path)
{
    return QDir::cleanPath(QDir::current().absoluteFilePath(path));
}

runs::TreeOptions treeOptions(const GlobalOptions &global)
{
    return {treeRoot(global), overlayPaths(global), global.undeclare, global.target};
}

QString treeRoot(const GlobalOptions &global)
{
    return absolutePath(global.rootDir);
}

QStringList overlayPaths(const GlobalOptions &global)
{
    QStringList paths;
    for (const QString &overlay : global.overlays)
        paths.append(absolutePath(overlay));
    return paths;
}

} // namespace csis::cli
