// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/diskstorage.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>

#include <cerrno>

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

const QString draftPrefix = u".draft-"_s;
constexpr mode_t onlyOwner = 0700;

std::unexpected<Error> diskError(const QString &name, int error)
{
    if (error == ENOENT)
        return failure(u"storage.missing"_s, u"%1 does not exist"_s.arg(name));
    if (error == ENOSPC || error == EDQUOT)
        return failure(u"storage.full"_s, u"%1 was not written: the disk is full"_s.arg(name));
    if (error == EMFILE || error == ENFILE)
        return failure(u"storage.busy"_s, u"%1 cannot be opened: too many files are open; allow more (LimitNOFILE) or fewer connections"_s.arg(name));
    return failure(u"storage.failed"_s, u"%1: %2"_s.arg(name, qt_error_string(error)));
}

std::unexpected<Error> unsound()
{
    return failure(u"storage.failed"_s, u"an earlier write could not be synced to disk; check the disk and restart the server"_s);
}

bool makeFolder(const QByteArray &path)
{
    return ::mkdir(path.constData(), onlyOwner) == 0 || errno == EEXIST;
}

// Versions are rarely read. Left in the page cache, they make the kernel find fresh pages for every write.
void evictIfLarge(const QByteArray &path)
{
    constexpr off_t large = 64 << 10;
    struct stat status = {};
    if (::stat(path.constData(), &status) != 0 || status.st_size < large)
        return;
    if (const Descriptor file{::open(path.constData(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW)})
        ::posix_fadvise(file.get(), 0, 0, POSIX_FADV_DONTNEED);
}

QByteArray parentOf(const QByteArray &path)
{
    return path.first(path.lastIndexOf('/'));
}

} // namespace

DiskStorage::DiskStorage(QString folder) : m_folder(std::move(folder)) {}

Result<void> DiskStorage::makeFolders()
{
    const mode_t before = ::umask(077);
    QDir().mkpath(m_folder);
    ::umask(before);
    // The flushes also make durable whatever a killed server had changed but not yet flushed.
    for (const QString &name : {u"states"_s, u"locks"_s, u"versions"_s, u"inventory"_s, u"accept"_s, u"damaged"_s, u"meta"_s}) {
        if (!makeFolder(pathOf(name)))
            return diskError(m_folder + u'/' + name, errno == ENOENT ? EACCES : errno);
        if (auto settled = settle(name + u"/."_s); !settled)
            return settled;
    }
    const Descriptor parent(::open(parentOf(QFile::encodeName(m_folder)).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    return parent ? flush(parent, m_folder) : diskError(m_folder, errno);
}

Result<qint64> DiskStorage::sizeOf(const QString &name) const
{
    struct stat status = {};
    if (::lstat(pathOf(name).constData(), &status) != 0)
        return diskError(name, errno);
    return status.st_size;
}

qint64 DiskStorage::lackedBytes() const
{
    return std::chrono::steady_clock::now() < m_lackedUntil.load() ? m_lackedBytes.load() : 0;
}

// A quota does not show in the free space, so no amount of that is enough.
void DiskStorage::noteFailedWrite(int error, qint64 bytes)
{
    if (error != ENOSPC && error != EDQUOT)
        return;
    m_lackedBytes = error == EDQUOT ? std::numeric_limits<qint64>::max() : bytes;
    m_lackedUntil = std::chrono::steady_clock::now() + std::chrono::minutes(1);
}

void DiskStorage::sweepDrafts()
{
    QDirIterator drafts(m_folder, {draftPrefix + u'*'}, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (drafts.hasNext())
        QFile::remove(drafts.next());
}

QByteArray DiskStorage::pathOf(const QString &name) const
{
    return QFile::encodeName(m_folder + u'/' + name);
}

Result<QByteArray> DiskStorage::read(const QString &name, qint64 most) const
{
    const Descriptor file(::open(pathOf(name).constData(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW));
    struct stat status = {};
    if (!file || ::fstat(file.get(), &status) != 0)
        return diskError(name, errno);
    if (!S_ISREG(status.st_mode))
        return failure(u"storage.failed"_s, u"%1 is not a regular file"_s.arg(name));
    QByteArray bytes(most < 0 ? status.st_size : std::min<qint64>(most, status.st_size), Qt::Uninitialized);
    qsizetype done = 0;
    while (done < bytes.size()) {
        const ssize_t part = ::pread(file.get(), bytes.data() + done, size_t(bytes.size() - done), done);
        if (part < 0 && errno == EINTR)
            continue;
        if (part < 0)
            return diskError(name, errno);
        if (part == 0)
            return failure(u"storage.failed"_s, u"%1 is truncated"_s.arg(name));
        done += part;
    }
    return bytes;
}

// The bytes on the disk under a name of their own, which is given back.
Result<QByteArray> DiskStorage::draft(const QString &name, QByteArrayView bytes)
{
    if (!m_isSound)
        return unsound();
    const qsizetype size = bytes.size();
    const QByteArray folder = parentOf(pathOf(name));
    QByteArray path = folder + '/' + draftPrefix.toLatin1() + "XXXXXX";
    Descriptor file(::mkostemp(path.data(), O_CLOEXEC));
    // A command can be the first to need these folders in a store of an earlier release.
    if (!file && errno == ENOENT && (name.startsWith("meta/"_L1) || name.startsWith("inventory/"_L1)) && makeFolder(folder)) {
        if (const auto settled = settle(name); !settled)
            return std::unexpected(settled.error());
        path.replace(path.size() - 6, 6, "XXXXXX");
        file = Descriptor(::mkostemp(path.data(), O_CLOEXEC));
    }
    if (!file) {
        const int error = errno;
        noteFailedWrite(error, size);
        if (error == ENOENT)
            return failure(u"storage.failed"_s, u"the directory %1 is missing"_s.arg(QFile::decodeName(folder)));
        return diskError(name, error);
    }
    int error = 0;
    while (!bytes.isEmpty() && error == 0) {
        const ssize_t part = ::write(file.get(), bytes.data(), size_t(bytes.size()));
        if (part >= 0)
            bytes = bytes.sliced(part);
        else if (errno != EINTR)
            error = errno;
    }
    if (error == 0 && ::fsync(file.get()) != 0) {
        error = errno;
        if (error != ENOSPC && error != EDQUOT)
            m_isSound = false;
    }
    if (error == 0)
        return path;
    ::unlink(path.constData());
    noteFailedWrite(error, size);
    return diskError(name, error);
}

// The folder that a name stands in. It is opened before the name changes: afterwards no file may be left to flush it by.
Result<Descriptor> DiskStorage::folderOf(const QString &name) const
{
    Descriptor folder(::open(parentOf(pathOf(name)).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (!folder)
        return diskError(name, errno);
    return folder;
}

Result<void> DiskStorage::flush(const Descriptor &folder, const QString &name)
{
    const auto sync = [&folder] { return ::fsync(folder.get()) == 0 ? 0 : errno; };
    const int error = name.startsWith("states/"_L1) ? m_statesSync.run(sync) : sync();
    if (error == 0)
        return {};
    m_isSound = false;
    return failure(u"storage.failed"_s, u"%1: %2"_s.arg(name, qt_error_string(error)));
}

Result<void> DiskStorage::settle(const QString &name)
{
    if (!m_isSound)
        return unsound();
    // A folder is durable only once the folder above it has been flushed too.
    Result<void> settled;
    for (QString entry = name; settled && !entry.isEmpty(); entry = entry.section(u'/', 0, -2))
        settled = folderOf(entry).and_then([&](const Descriptor &folder) { return flush(folder, entry); });
    return settled;
}

Result<void> DiskStorage::replace(const QString &name, QByteArrayView bytes)
{
    const Result<QByteArray> path = draft(name, bytes);
    if (!path)
        return std::unexpected(path.error());
    const auto folder = folderOf(name);
    const int error = folder && ::rename(path->constData(), pathOf(name).constData()) != 0 ? errno : 0;
    if (folder && error == 0)
        return flush(*folder, name);
    ::unlink(path->constData());
    return folder ? diskError(name, error) : std::unexpected(folder.error());
}

Result<bool> DiskStorage::create(const QString &name, QByteArrayView bytes)
{
    const Result<QByteArray> path = draft(name, bytes);
    if (!path)
        return std::unexpected(path.error());
    const auto folder = folderOf(name);
    // A link is made only where nothing stands, and what it shows is whole.
    const int error = folder && ::link(path->constData(), pathOf(name).constData()) != 0 ? errno : 0;
    ::unlink(path->constData());
    if (!folder)
        return std::unexpected(folder.error());
    if (error == EEXIST)
        return false;
    if (error != 0)
        return diskError(name, error);
    if (const auto flushed = flush(*folder, name); !flushed)
        return std::unexpected(flushed.error());
    return true;
}

Result<void> DiskStorage::keep(const QString &name, const QString &as)
{
    const QByteArray from = pathOf(name);
    const QByteArray to = pathOf(as);
    evictIfLarge(from);
    if (::link(from.constData(), to.constData()) == 0)
        return {};
    if (errno == ENOENT && makeFolder(parentOf(to)) && ::link(from.constData(), to.constData()) == 0)
        return {};
    if (errno != EPERM && errno != EOPNOTSUPP && errno != EMLINK)
        return diskError(name, errno);
    const Result<QByteArray> bytes = read(name); // a file system without links
    return bytes ? replace(as, *bytes) : std::unexpected(bytes.error());
}

Result<void> DiskStorage::rename(const QString &name, const QString &as)
{
    if (!m_isSound)
        return unsound();
    const auto from = folderOf(name);
    const auto to = folderOf(as);
    if (!from || !to)
        return std::unexpected(from ? to.error() : from.error());
    if (::rename(pathOf(name).constData(), pathOf(as).constData()) != 0)
        return diskError(name, errno);
    if (const auto flushed = flush(*to, as); !flushed || parentOf(pathOf(name)) == parentOf(pathOf(as)))
        return flushed;
    return flush(*from, name);
}

Result<void> DiskStorage::remove(const QString &name)
{
    if (!m_isSound)
        return unsound();
    const auto folder = folderOf(name);
    if (!folder)
        return std::unexpected(folder.error());
    if (::unlink(pathOf(name).constData()) != 0)
        return diskError(name, errno);
    return flush(*folder, name);
}

QStringList DiskStorage::list(const QString &folder) const
{
    // Writes list the versions of their state, and QDir is several times slower.
    QStringList names;
    DIR *const directory = ::opendir(pathOf(folder).constData());
    if (!directory)
        return names;
    while (const dirent *entry = ::readdir(directory)) {
        if (entry->d_name[0] == '.')
            continue;
        QString name = QString::fromUtf8(static_cast<const char *>(entry->d_name));
        if (entry->d_type == DT_REG || QFileInfo(m_folder + u'/' + folder + u'/' + name).isFile())
            names.append(std::move(name));
    }
    ::closedir(directory);
    names.sort();
    return names;
}

QStringList DiskStorage::folders(const QString &folder) const
{
    return QDir(m_folder + u'/' + folder).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
}

void DiskStorage::discard(const QString &name)
{
    ::unlink(pathOf(name).constData());
}

FileStamp DiskStorage::stampOf(const QString &name) const
{
    return stampOfFile(m_folder + u'/' + name);
}

FileStamp stampOfFile(const QString &path)
{
    constexpr qint64 second = 1000000000;
    struct stat status = {};
    if (::stat(QFile::encodeName(path).constData(), &status) != 0)
        return {};
    return {status.st_ino, status.st_size, status.st_mtim.tv_sec * second + status.st_mtim.tv_nsec, status.st_ctim.tv_sec * second + status.st_ctim.tv_nsec};
}

Clock::Instant DiskStorage::writtenAt(const QString &name) const
{
    struct stat status = {};
    if (::stat(pathOf(name).constData(), &status) != 0)
        return {};
    return {std::chrono::seconds(status.st_mtim.tv_sec) + std::chrono::microseconds(status.st_mtim.tv_nsec / 1000), {}};
}

} // namespace csis::stateserver
