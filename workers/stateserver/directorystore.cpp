// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/directorystore.h"

#include "core/statestore/states.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/storefolder.h"
#include "workers/stateserver/storeid.h"

#include <QDirIterator>

#include <cstdio>
#include <fcntl.h>
#include <sys/statvfs.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {

DirectoryStore::DirectoryStore(const statestore::ServerSettings &settings, StoreUser user)
    : m_data(settings.data), m_ownerFolder(user == StoreUser::Server ? QString() : m_data),
      m_folder(storeFolder(settings)), m_storage(m_folder), m_gate(m_data)
{
}

Result<bool> DirectoryStore::exists()
{
    const auto size = m_storage.sizeOf(u"."_s);
    if (!size && !statestore::isMissing(size.error()))
        return failure(size.error().id, u"cannot open %1: %2"_s.arg(m_folder, qt_error_string(errno)));
    return size.has_value();
}

Result<void> DirectoryStore::create()
{
    m_storage.sweepDrafts();
    return m_storage.makeFolders();
}

Result<Descriptor> DirectoryStore::pauseWriters() const
{
    const AsOwner owner(m_ownerFolder);
    return m_gate.close(std::chrono::minutes(1));
}

Result<void> DirectoryStore::checkPresent(FileStamp *checkedId) const
{
    if (!hasRequiredId())
        return {};
    for (const QString &folder : {u"states"_s, u"locks"_s}) {
        if (const auto found = m_storage.sizeOf(folder); !found && statestore::isMissing(found.error()))
            return lostStore(m_data);
    }
    if (!checkedId)
        return checkId(m_storage);
    const FileStamp stamp = m_storage.stampOf(storeIdName);
    if (stamp.node != 0 && stamp == *checkedId)
        return {};
    return checkId(m_storage).transform([&] { *checkedId = stamp; });
}

// The check comes last, so that it also covers a store that vanished during the work. Nothing creates the
// store's folders again, so work on a missing store changes nothing.
Result<void> DirectoryStore::runChecked(const Work &work)
{
    work(m_storage);
    return checkPresent();
}

Result<void> DirectoryStore::read(const Work &work)
{
    return runChecked(work); // files are replaced and never modified, so readers need no lock
}

Result<void> DirectoryStore::probe(const Work &work)
{
    if (auto present = read(work); !present)
        return present;
    if (!m_storage.isSound())
        return failure(u"storage.failed"_s,
                       u"a write could not be synced to disk; check the disk and restart the server"_s);
    const QByteArray states = QFile::encodeName(m_folder + u"/states"_s);
    const QByteArray folder = ::access(states.constData(), F_OK) == 0 ? states : QFile::encodeName(m_folder);
    struct statvfs disk = {};
    if (::faccessat(AT_FDCWD, folder.constData(), W_OK, AT_EACCESS) != 0 ||
        ::statvfs(folder.constData(), &disk) != 0)
        return failure(u"storage.failed"_s,
                       u"cannot write to %1: %2"_s.arg(m_folder, qt_error_string(errno)));
    constexpr qint64 leastFreeBytes = 64 << 10;
    const bool lacksSpace = disk.f_blocks > 0 && qint64(disk.f_bavail) * qint64(disk.f_frsize) <
                                                     std::max(leastFreeBytes, m_storage.lackedBytes());
    if (lacksSpace || (disk.f_files > 0 && disk.f_favail == 0))
        return failure(u"storage.full"_s, u"the disk of %1 is full; free some space"_s.arg(m_folder));
    return {};
}

Result<void> DirectoryStore::write(const QByteArray &id, const Work &work)
{
    if (id.isEmpty()) {
        return pauseWriters().and_then([&](const Descriptor &) {
            const AsOwner owner(m_ownerFolder);
            return checkPresent().and_then([&] { return runChecked(work); });
        });
    }
    Lane &lane = m_lanes.at(qHash(id) % m_lanes.size());
    const std::lock_guard guard(lane.mutex);
    const SnapshotGate::Pass pass = m_gate.pass();
    if (!pass) {
        return failure(u"storage.failed"_s,
                       u"cannot open gate.entrance or gate.inside in the data directory; check that "
                       "they are files of the server's user, and the open file limit"_s);
    }
    if (!lane.cache || lane.cache->id() != id) {
        lane.cache = std::make_unique<WriteCache>(m_storage, id, [this](const QString &name) {
            m_pruner ? m_pruner->discard(name) : m_storage.discard(name);
        });
    }
    work(*lane.cache);
    return checkPresent(&lane.checkedId);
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
    return checkPresent();
}

Result<QString> DirectoryStore::replaceWith(ArchiveFolder &snapshot, const Merge &merge)
{
    const auto failed = [this] {
        return failure(u"backup.folder"_s, u"cannot replace %1: %2"_s.arg(m_folder, qt_error_string(errno)));
    };
    if (const auto merged = merge ? merge(m_storage) : Result<void>(); !merged)
        return std::unexpected(merged.error());
    if (const auto synced = snapshot.handOver(); !synced)
        return std::unexpected(synced.error());
    bool wasEmpty = true;
    for (QDirIterator files(m_folder, QDir::Files, QDirIterator::Subdirectories);
         wasEmpty && files.hasNext();)
        wasEmpty = files.next().startsWith(m_folder + u"/meta/"_s);
    // Renamed first, so that the replaced states are never under a temporary name that a later run removes.
    const QString previous = snapshot.keepAs(previousStoreFolder(m_data));
    const AsOwner owner(m_ownerFolder);
    if (const auto made = DiskStorage(previous).makeFolders(); !made)
        return std::unexpected(made.error());
    if (::renameat2(AT_FDCWD, QFile::encodeName(previous).constData(), AT_FDCWD,
                    QFile::encodeName(m_folder).constData(),
                    QFile::exists(m_folder) ? RENAME_EXCHANGE : RENAME_NOREPLACE) != 0 ||
        !syncPath(m_data))
        return failed();
    if (!wasEmpty)
        return previous;
    QDir(previous).removeRecursively();
    return QString();
}

FileStamp DirectoryStore::stampOf(const QByteArray &id) const
{
    return m_storage.stampOf(statestore::States::fileOf(id));
}

} // namespace csis::stateserver
