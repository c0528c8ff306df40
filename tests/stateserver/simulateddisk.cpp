// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/stateserver/simulateddisk.h"

#include <QFile>

#include <cerrno>
#include <cstdio>

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>

using csis::test::SimulatedDisk;

namespace {

SimulatedDisk *activeDisk = nullptr;

struct stat statusOf(int file)
{
    struct stat status = {};
    ::fstat(file, &status);
    return status;
}

QByteArray contentsOf(int file)
{
    QByteArray bytes(statusOf(file).st_size, '\0');
    bytes.resize(::pread(file, bytes.data(), size_t(bytes.size()), 0));
    return bytes;
}

template<class... Arguments> int changeName(long call, Arguments... arguments)
{
    if (activeDisk && !activeDisk->begin())
        return -1;
    const int result = int(::syscall(call, arguments...));
    if (activeDisk && result == 0)
        activeDisk->observe();
    return result;
}

} // namespace

extern "C" {

ssize_t write(int file, const void *bytes, size_t size)
{
    if (activeDisk && activeDisk->holds(file) && !activeDisk->begin()) {
        if (activeDisk->isAtFault())
            ::syscall(SYS_write, file, bytes, size / 2);
        return -1;
    }
    return ::syscall(SYS_write, file, bytes, size);
}

int fsync(int file)
{
    if (!activeDisk || !activeDisk->holds(file))
        return 0;
    if (!activeDisk->begin())
        return -1;
    activeDisk->sync(file);
    return 0;
}

int renameat2(int fromFolder, const char *from, int toFolder, const char *to, unsigned flags) noexcept
{
    return changeName(SYS_renameat2, fromFolder, from, toFolder, to, flags);
}

int rename(const char *from, const char *to) noexcept
{
    return renameat2(AT_FDCWD, from, AT_FDCWD, to, 0);
}

int link(const char *from, const char *to) noexcept
{
    return changeName(SYS_linkat, AT_FDCWD, from, AT_FDCWD, to, 0);
}

int unlink(const char *path) noexcept
{
    return changeName(SYS_unlinkat, AT_FDCWD, path, 0);
}

int mkdir(const char *path, mode_t mode) noexcept
{
    if (::access(path, F_OK) != 0)
        return changeName(SYS_mkdirat, AT_FDCWD, path, mode);
    errno = EEXIST;
    return -1;
}
}

namespace csis::test {

SimulatedDisk::SimulatedDisk(QByteArray root) : m_root(std::move(root))
{
    observe();
    activeDisk = this;
}

SimulatedDisk::~SimulatedDisk()
{
    activeDisk = nullptr;
}

void SimulatedDisk::failAt(int index, int error, bool isFinal)
{
    m_faultAt = index;
    m_error = error;
    m_isFinal = isFinal;
}

bool SimulatedDisk::holds(int file)
{
    const struct stat status = statusOf(file);
    if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode))
        return false;
    if (!m_nodes.contains(status.st_ino))
        observe();
    return m_nodes.contains(status.st_ino);
}

bool SimulatedDisk::begin()
{
    const int index = m_operations++;
    if (m_faultAt < 0 || index < m_faultAt || (index > m_faultAt && !m_isFinal))
        return true;
    m_hasFailed = true;
    errno = m_error;
    return false;
}

void SimulatedDisk::observe()
{
    observe(m_root);
}

ino_t SimulatedDisk::observe(const QByteArray &path)
{
    struct stat status = {};
    ::stat(path.constData(), &status);
    Node &node = m_nodes[status.st_ino];
    if (!node.file)
        node.file = stateserver::Descriptor(::open(path.constData(), O_RDONLY | O_CLOEXEC));
    node.isDirectory = S_ISDIR(status.st_mode);
    if (DIR *const directory = node.isDirectory ? ::opendir(path.constData()) : nullptr) {
        Listing listing;
        while (const dirent *entry = ::readdir(directory)) {
            const QByteArray name(static_cast<const char *>(entry->d_name));
            if (name != "." && name != "..")
                listing.insert(name, observe(path + '/' + name));
        }
        ::closedir(directory);
        if (listing != node.listings.back())
            node.listings.append(listing);
    }
    return status.st_ino;
}

void SimulatedDisk::sync(int file)
{
    Node &node = m_nodes.at(statusOf(file).st_ino);
    if (node.isDirectory) {
        observe();
        node.listings = {node.listings.back()};
    } else {
        node.synced = contentsOf(node.file.get());
    }
}

void SimulatedDisk::cutPower(const QByteArray &target, Loss loss, unsigned seed)
{
    std::mt19937 random(seed);
    activeDisk = nullptr;
    copy(observe(m_root), target, loss, random);
    activeDisk = this;
}

// With Loss::Some, each directory goes back to one of its earlier listings, whatever the others do.
void SimulatedDisk::copy(ino_t inode, const QByteArray &target, Loss loss, std::mt19937 &random) const
{
    const auto surviving = [&](qsizetype most) {
        return loss == Loss::All ? 0 : loss == Loss::None ? most : qsizetype(random() % size_t(most + 1));
    };
    const Node &node = m_nodes.at(inode);
    if (node.isDirectory) {
        ::mkdir(target.constData(), 0700);
        const Listing &listing = node.listings.at(surviving(node.listings.size() - 1));
        for (const auto &[name, child] : listing.asKeyValueRange())
            copy(child, target + '/' + name, loss, random);
        return;
    }
    const QByteArray written = contentsOf(node.file.get());
    QFile file(QFile::decodeName(target));
    if (!file.open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner))
        qFatal("cannot write %s", target.constData());
    file.write(written == node.synced ? written : written.first(surviving(written.size())));
}

} // namespace csis::test
