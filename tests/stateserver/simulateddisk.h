// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateserver/descriptor.h"

#include <QByteArray>
#include <QList>
#include <QMap>

#include <map>
#include <random>

namespace csis::test {

/// Simulates a disk under a real directory by replacing the C library's write, fsync, rename, link, unlink
/// and mkdir. It promises only what POSIX does: a file's contents are durable after an fsync of that file,
/// and its name after an fsync of its directory. No real fsync happens. One may exist at a time.
class SimulatedDisk
{
public:
    /// What a power cut does to changes that were not synced.
    enum class Loss { All, Some, None };

    explicit SimulatedDisk(QByteArray root);
    ~SimulatedDisk();
    Q_DISABLE_COPY_MOVE(SimulatedDisk)

    /// Makes the operation with this index fail, and with `isFinal` every later one too. A write stores half.
    void failAt(int index, int error, bool isFinal);
    void repair() { m_faultAt = -1; }
    bool hasFailed() const { return m_hasFailed; }
    int operations() const { return m_operations; }
    /// Writes what a power cut now would leave into an empty directory.
    void cutPower(const QByteArray &target, Loss loss, unsigned seed);

    // For the replaced functions.
    bool holds(int file);
    /// Counts an operation. Returns false and sets errno if it is to fail.
    bool begin();
    bool isAtFault() const { return m_operations - 1 == m_faultAt; }
    void observe();
    void sync(int file);

private:
    using Listing = QMap<QByteArray, ino_t>;
    struct Node
    {
        stateserver::Descriptor file; ///< open, so that the inode number is not reused
        bool isDirectory = false;
        QByteArray synced;
        QList<Listing> listings{Listing()}; ///< the durable one, then each later one
    };

    ino_t observe(const QByteArray &path);
    void copy(ino_t inode, const QByteArray &target, Loss loss, std::mt19937 &random) const;

    QByteArray m_root;
    std::map<ino_t, Node> m_nodes;
    int m_operations = 0;
    int m_faultAt = -1;
    int m_error = 0;
    bool m_isFinal = false;
    bool m_hasFailed = false;
};

} // namespace csis::test
