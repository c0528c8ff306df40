// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateserver/diskstorage.h"

#include <QDeadlineTimer>
#include <QHash>

#include <functional>

namespace csis::stateserver {

/// A view of the disk for consecutive writes of one state, which would otherwise read its lock and its header
/// and list its versions each time. One stat() shows that a file is still the remembered one, so a command or
/// a person can change the store at any time. Not thread-safe.
class WriteCache final : public statestore::Storage
{
public:
    /// `discardLater` removes a file outside the request.
    WriteCache(DiskStorage &disk, const QByteArray &id, std::function<void(const QString &)> discardLater);

    const QByteArray &id() const { return m_id; }

    Result<QByteArray> read(const QString &name, qint64 most = -1) const override;
    Result<void> replace(const QString &name, QByteArrayView bytes) override;
    Result<void> keep(const QString &name, const QString &as) override;
    QStringList list(const QString &folder) const override;
    void discard(const QString &name) override;
    Result<bool> create(const QString &name, QByteArrayView bytes) override
    {
        return forgetting().create(name, bytes);
    }
    Result<void> rename(const QString &name, const QString &as) override
    {
        return forgetting().rename(name, as);
    }
    Result<void> remove(const QString &name) override { return forgetting().remove(name); }
    Result<void> settle(const QString &name) override { return m_disk.settle(name); }
    Result<qint64> sizeOf(const QString &name) const override { return m_disk.sizeOf(name); }
    QStringList folders(const QString &folder) const override { return m_disk.folders(folder); }
    Clock::Instant writtenAt(const QString &name) const override { return m_disk.writtenAt(name); }

private:
    struct Copy
    {
        FileStamp stamp;
        QByteArray bytes;
    };

    DiskStorage &forgetting();

    DiskStorage &m_disk;
    QByteArray m_id;
    std::function<void(const QString &)> m_discardLater;
    QString m_stateName;
    QString m_lockName;
    QString m_versionFolder;
    mutable Copy m_header;
    mutable Copy m_lock;
    mutable QStringList m_versions;
    mutable QDeadlineTimer m_versionsValid; ///< commands can remove versions without touching the state
    mutable bool m_isBurst = false;         ///< the last listing came from memory
};

} // namespace csis::stateserver
