// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/writecache.h"

#include "core/statestore/states.h"

using namespace Qt::StringLiterals;

namespace csis::stateserver {

WriteCache::WriteCache(DiskStorage &disk, const QByteArray &id,
                       std::function<void(const QString &)> discardLater)
    : m_disk(disk), m_id(id), m_discardLater(std::move(discardLater)),
      m_stateName(statestore::States::fileOf(id)), m_lockName(statestore::Locks::fileOf(id)),
      m_versionFolder(u"versions/"_s + QString::fromLatin1(id))
{
}

DiskStorage &WriteCache::forgetting()
{
    m_header = m_lock = {};
    m_versionsValid = {};
    return m_disk;
}

Result<QByteArray> WriteCache::read(const QString &name, qint64 most) const
{
    const bool isHeader = most == statestore::longestHeader && name == m_stateName;
    if (!isHeader && (most >= 0 || name != m_lockName))
        return m_disk.read(name, most);
    Copy &copy = isHeader ? m_header : m_lock;
    const FileStamp stamp = m_disk.stampOf(name);
    if (stamp.node != 0 && stamp == copy.stamp)
        return copy.bytes;
    if (isHeader) // whoever replaced the state may have added a version
        m_versionsValid = {};
    Result<QByteArray> bytes = m_disk.read(name, most);
    copy = bytes ? Copy{stamp, *bytes} : Copy();
    return bytes;
}

Result<void> WriteCache::replace(const QString &name, QByteArrayView bytes)
{
    if (name != m_stateName)
        return forgetting().replace(name, bytes);
    Result<void> replaced = m_disk.replace(name, bytes);
    if (replaced)
        m_header = {m_disk.stampOf(name), bytes.left(statestore::longestHeader).toByteArray()};
    else
        forgetting();
    return replaced;
}

Result<void> WriteCache::keep(const QString &name, const QString &as)
{
    Result<void> kept = m_disk.keep(name, as);
    if (kept && as.startsWith(m_versionFolder + u'/'))
        m_versions.append(as.sliced(m_versionFolder.size() + 1));
    else
        forgetting();
    return kept;
}

QStringList WriteCache::list(const QString &folder) const
{
    if (folder != m_versionFolder)
        return m_disk.list(folder);
    m_isBurst = !m_versionsValid.hasExpired();
    if (!m_isBurst) {
        m_versions = m_disk.list(folder);
        m_versionsValid = QDeadlineTimer(std::chrono::seconds(1));
    }
    return m_versions;
}

void WriteCache::discard(const QString &name)
{
    m_versions.removeOne(name.section(u'/', -1));
    if (m_isBurst)
        m_discardLater(name);
    else
        m_disk.discard(name);
}

} // namespace csis::stateserver
