// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/kitfolder.h"

#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/runs/say.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {

Result<bool> KitFolder::hasOtherKit() const
{
    const auto foreign = [](const QString &file) {
        return failure(u"ssh-config.foreign"_s,
                       tr("%1 was not written by this command, so it is kept. Choose another directory with "
                          "--export.")
                           .arg(file));
    };
    if (QFileInfo(path).isFile())
        return foreign(path);
    bool differs = false;
    for (const aws::KitFile &file : kit) {
        const QString filePath = QDir(path).filePath(file.name);
        if (!QFileInfo::exists(filePath))
            continue;
        const QByteArray bytes = files::DiskFiles().read(filePath).value_or(QByteArray());
        if (!bytes.contains(aws::SshHost::heading))
            return foreign(filePath);
        differs |= bytes != file.bytes;
    }
    return differs;
}

Result<void> KitFolder::save() const
{
    for (const aws::KitFile &file : kit) {
        if (const Result<void> saved = files::replaceFile(QDir(path).filePath(file.name), file.bytes,
                                                          {.mode = file.isExecutable ? 0755 : 0644});
            !saved)
            return saved;
    }
    return {};
}

} // namespace csis::runs
