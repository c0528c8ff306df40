// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/files/usercache.h"

#include "core/base/text.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"

#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace csis::files {

UserCacheFile::UserCacheFile(const QString &folder, const QString &key)
    : m_path(u"%1/csis-studio/%2/%3.json"_s.arg(
          QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation), folder,
          sha256Hex(key.toUtf8())))
{
}

QByteArray UserCacheFile::read() const
{
    return DiskFiles().read(m_path).value_or(QByteArray());
}

Result<void> UserCacheFile::write(const QByteArray &bytes) const
{
    constexpr int ownerOnly = 0600;
    return replaceFile(m_path, bytes, {.mode = ownerOnly});
}

} // namespace csis::files
