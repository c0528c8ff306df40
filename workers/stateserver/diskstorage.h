// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/storage.h"
#include "workers/stateserver/descriptor.h"
#include "workers/stateserver/groupsync.h"

#include <atomic>

namespace csis::stateserver {

/// Tells a file from every other that stood or will stand in its place.
struct FileStamp {
    quint64 node = 0; ///< 0: there is no file
    qint64 size = 0;
    qint64 written = 0; ///< nanoseconds
    qint64 changed = 0;

    friend bool operator==(const FileStamp &, const FileStamp &) = default;
};

/// Follows symbolic links.
FileStamp stampOfFile(const QString &path);

/// States and locks in a folder of this machine, readable by its owner alone. A file is written beside its place, flushed
/// and renamed, and the folder is flushed after it, so a power cut leaves the old file or the new one.
class DiskStorage : public statestore::Storage
{
public:
    explicit DiskStorage(QString folder);

    /// Creates the folders that are missing. Nothing else creates those of states and locks, so a store that vanished cannot come back empty.
    Result<void> makeFolders();

    /// Removes what a killed server had begun to write. Only for who has the folder for itself.
    void sweepDrafts();

    Result<QByteArray> read(const QString &name, qint64 most = -1) const override;
    Result<qint64> sizeOf(const QString &name) const override;
    Result<void> replace(const QString &name, QByteArrayView bytes) override;
    Result<bool> create(const QString &name, QByteArrayView bytes) override;
    Result<void> keep(const QString &name, const QString &as) override;
    Result<void> rename(const QString &name, const QString &as) override;
    Result<void> remove(const QString &name) override;
    Result<void> settle(const QString &name) override;
    QStringList list(const QString &folder) const override;
    QStringList folders(const QString &folder) const override;
    void discard(const QString &name) override;
    Clock::Instant writtenAt(const QString &name) const override;
    FileStamp stampOf(const QString &name) const;

    /// False once the disk refused to flush: what it holds is no longer known, so nothing more is written until a restart.
    bool isSound() const { return m_isSound; }
    /// The size of a write that did not fit on the disk during the last minute, or 0.
    qint64 lackedBytes() const;

private:
    Result<QByteArray> draft(const QString &name, QByteArrayView bytes);
    Result<Descriptor> folderOf(const QString &name) const;
    Result<void> flush(const Descriptor &folder, const QString &name);
    void noteFailedWrite(int error, qint64 bytes);
    QByteArray pathOf(const QString &name) const;

    QString m_folder;
    GroupSync m_statesSync;
    std::atomic<bool> m_isSound = true;
    std::atomic<qint64> m_lackedBytes = 0;
    std::atomic<std::chrono::steady_clock::time_point> m_lackedUntil;
};

} // namespace csis::stateserver
