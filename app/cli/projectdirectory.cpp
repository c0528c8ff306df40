// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/projectdirectory.h"

#include "core/config/sourcetree.h"
#include "core/model/singlefile.h"
#include "workers/files/diskfiles.h"

#include <QDir>

namespace csis::cli {

QString enclosingProject(const QString &directory)
{
    if (const QDir here(directory); here.exists(model::singleFile) || here.exists(QStringLiteral("cfg")))
        return {};
    const Result<config::SourceTree> tree = config::readTree(files::DiskFiles(), directory);
    // An incomplete project must not be taken for the one above it.
    if (!tree || !tree->files.isEmpty() || !tree->misnamedFile.isEmpty() || tree->enclosingProject.isEmpty())
        return {};
    // A project names programs to run, and anyone can put one into a directory such as /tmp.
    const QFileInfo project(tree->enclosingProject);
    const bool isTrusted =
        project.ownerId() == QFileInfo(directory).ownerId() && !project.permission(QFile::WriteOther);
    return isTrusted ? tree->enclosingProject : QString();
}

} // namespace csis::cli
