// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/files/moduleupgrade.h"

#include "core/base/linediff.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"

#include <QDir>
#include <QDirIterator>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::files {

QString ModuleChange::diff() const
{
    const auto lines = [](const QByteArray &bytes) {
        return bytes.isEmpty()
                   ? QStringList()
                   : QString::fromUtf8(bytes.endsWith('\n') ? bytes.chopped(1) : bytes).split(u'\n');
    };
    return u"--- %1\n+++ b/%2\n"_s.arg(current ? u"a/"_s + path : u"/dev/null"_s, path) +
           unifiedDiff(lines(current.value_or(QByteArray())), lines(shipped));
}

Result<QList<ModuleChange>> compareModules(const QString &shipped, const QString &copy)
{
    const DiskFiles disk;
    QList<ModuleChange> changes;
    for (QDirIterator files(shipped, QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        const Result<QByteArray> bytes = disk.read(files.next());
        if (!bytes)
            return std::unexpected(bytes.error());
        ModuleChange change{QDir(shipped).relativeFilePath(files.filePath()), {}, *bytes};
        if (QDir(copy).exists(change.path)) {
            const Result<QByteArray> current = disk.read(QDir(copy).filePath(change.path));
            if (!current)
                return std::unexpected(current.error());
            change.current = *current;
        }
        if (change.current != change.shipped)
            changes.append(change);
    }
    std::ranges::sort(changes, {}, &ModuleChange::path);
    return changes;
}

Result<void> upgradeModules(const QList<ModuleChange> &changes, const QString &copy, const QString &backup)
{
    Result<void> status;
    for (const ModuleChange &change : changes) {
        if (status && change.current)
            status = replaceFile(QDir(backup).filePath(change.path), *change.current);
    }
    for (const ModuleChange &change : changes) {
        if (status)
            status = replaceFile(QDir(copy).filePath(change.path), change.shipped);
    }
    return status;
}

} // namespace csis::files
