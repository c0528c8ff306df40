// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/directorystore.h"

#include "core/statestore/states.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/storefolder.h"

#include <QDirIterator>

#include <cstdio>
#include <fcntl.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {

DirectoryStore::DirectoryStore(const statestore::ServerSettings &settings, StoreUser user)
    : m_data(settings.data), m_folder(storeFolder(settings)), m_storage(m_folder), m_gate(m_data)
{
    if (user == StoreUser::Server)
        m_storage.sweepDrafts();
}

Result<Descriptor> DirectoryStore::pauseWriters() const
{
    const AsOwner owner(m_data);
    return m_gate.close(std::chrono::minutes(1));
}

Result<void> DirectoryStore::read(const Work &work)
{
    work(m_storage); // files are replaced and never modified, so readers need no lock
    return {};
}

Result<void> DirectoryStore::write(const QByteArray &id, const Work &work)
{
    if (id.isEmpty()) {
        return pauseWriters().transform([&](const Descriptor &) {
            const AsOwner owner(m_data);
            work(m_storage);
        });
    }
    const std::lock_guard guard(m_stateMutexes.at(qHash(id) % m_stateMutexes.size()));
    const Descriptor pass = m_gate.pass();
    if (!pass) {
        return failure(u"storage.failed"_s,
                       u"cannot open gate.entrance or gate.inside in the data directory; check that "
                       "they are files of the server's user, and the open file limit"_s);
    }
    work(m_storage);
    return {};
}

Result<void> DirectoryStore::exportTo(const QString &directory)
{
    const auto paused = pauseWriters();
    if (!paused)
        return std::unexpected(paused.error());
    QDirIterator entries(m_folder, QDir::Files, QDirIterator::Subdirectories);
    while (entries.hasNext()) {
        const QString path = entries.next();
        const QString name = path.sliced(m_folder.size() + 1);
        if (!belongsInSnapshot(name))
            continue;
        const QString copy = directory + u'/' + name;
        QDir().mkpath(QFileInfo(copy).path());
        // A hard link is as good as a copy, because files are never modified.
        if (::link(QFile::encodeName(path).constData(), QFile::encodeName(copy).constData()) != 0 &&
            !QFile::copy(path, copy))
            return failure(u"backup.folder"_s, u"cannot copy %1: %2"_s.arg(name, qt_error_string(errno)));
    }
    return {};
}

Result<QString> DirectoryStore::replaceWith(ArchiveFolder &snapshot)
{
    if (const auto synced = snapshot.handOver(); !synced)
        return std::unexpected(synced.error());
    const bool wasEmpty = !QDirIterator(m_folder, QDir::Files, QDirIterator::Subdirectories).hasNext();
    if (::renameat2(AT_FDCWD, QFile::encodeName(snapshot.path()).constData(), AT_FDCWD,
                    QFile::encodeName(m_folder).constData(), RENAME_EXCHANGE) != 0)
        return failure(u"backup.folder"_s, u"cannot replace %1: %2"_s.arg(m_folder, qt_error_string(errno)));
    QString previous = wasEmpty ? QString() : snapshot.keepAs(previousStoreFolder(m_data));
    if (!syncPath(m_data))
        return failure(u"backup.folder"_s, u"cannot sync %1: %2"_s.arg(m_data, qt_error_string(errno)));
    return previous;
}

FileStamp DirectoryStore::stampOf(const QByteArray &id) const
{
    return m_storage.stampOf(statestore::States::fileOf(id));
}

} // namespace csis::stateserver
