// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/desk/folderfiles.h"

#include "workers/desk/committed.h"
#include "workers/files/storedfiles.h"

namespace csis::desk {

Result<QMap<QString, QByteArray>> folderFiles(const QString &project, const QString &folder, bool isCommitted)
{
    const auto inFolder = [&](const QMap<QString, QByteArray> &files) {
        QMap<QString, QByteArray> found;
        for (const auto &[path, bytes] : files.asKeyValueRange()) {
            if (!lifecycle::outlivesEmission(path))
                found.insert(path.mid(folder.size() + 1), bytes);
        }
        return found;
    };
    if (!isCommitted)
        return inFolder(files::storedFiles(project, {folder}).files);
    return committedFiles(project, {folder}).transform([&](const StoredFiles &files) {
        return inFolder(*files);
    });
}

} // namespace csis::desk
