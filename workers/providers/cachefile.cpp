// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/cachefile.h"

#include "core/base/text.h"
#include "workers/files/atomic.h"
#include "workers/files/largefile.h"

#include <QDateTime>
#include <QDir>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::providers {

CacheFile::CacheFile(const QString &folder, const QString &kind, const QByteArray &key)
    : m_folder(folder), m_path(folder + u'/' + sha256Hex(key) + u'.' + kind)
{
}

QByteArray CacheFile::read() const
{
    const QFileInfo file(m_path);
    if (file.ownerId() != ::geteuid() ||
        file.permissions().testAnyFlags(QFile::WriteGroup | QFile::WriteOther))
        return {};
    return files::readLargeFile(m_path).value_or(QByteArray());
}

void CacheFile::write(const QByteArray &bytes) const
{
    const QDateTime expired = QDateTime::currentDateTimeUtc().addDays(-30);
    for (const QFileInfo &file :
         QDir(m_folder).entryInfoList({u"*.checksum"_s, u"*.schema"_s, u"*.accepted"_s}, QDir::Files)) {
        if (file.lastModified() < expired)
            QFile::remove(file.filePath());
    }
    files::sweepDrafts(m_folder, false);
    std::ignore = files::replaceFile(m_path, bytes, {.root = m_folder, .mode = 0600});
}

} // namespace csis::providers
