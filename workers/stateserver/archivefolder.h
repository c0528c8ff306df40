// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "workers/stateserver/descriptor.h"

#include <QMap>
#include <QStringList>

#include <utility>

namespace csis::stateserver {

/// A folder beside the store, for its owner alone, that goes with this value.
class ArchiveFolder
{
public:
    /// First removes the folders that interrupted commands left there. Error: "backup.folder".
    static Result<ArchiveFolder> make(const QString &beside, const QString &prefix = QStringLiteral("archive-"));
    ArchiveFolder(ArchiveFolder &&other) noexcept : m_path(std::exchange(other.m_path, QString())), m_lock(std::move(other.m_lock)) {}
    ArchiveFolder &operator=(ArchiveFolder &&) = delete;
    ~ArchiveFolder();

    const QString &path() const { return m_path; }
    /// Keeps the folder instead of removing it, renamed if possible. Returns its path.
    QString keepAs(const QString &path);
    /// Makes the contents durable, and private to the owner of the parent directory. Error: "backup.folder".
    Result<void> handOver() const;
    QString file(const QString &name) const { return m_path + u'/' + name; }
    /// SHA-256 of each file below, by relative name. Error: "backup.damaged" when something else than files and folders is there.
    Result<QMap<QString, QByteArray>> digests() const;

private:
    ArchiveFolder(QString path, Descriptor lock) : m_path(std::move(path)), m_lock(std::move(lock)) {}
    QString m_path;
    Descriptor m_lock;
};

/// Flushes a file or directory to disk.
bool syncPath(const QString &path);

/// Runs a program to its end with our standard input and output. `error`: the id of what goes wrong.
Result<void> runToEnd(const QString &program, const QStringList &arguments, const QString &error);

} // namespace csis::stateserver
