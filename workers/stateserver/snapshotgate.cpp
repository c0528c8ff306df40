// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/snapshotgate.h"

#include <QElapsedTimer>
#include <QFile>
#include <QThread>

#include <cerrno>

#include <fcntl.h>
#include <sys/file.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

constexpr int pauseMs = 2;

Descriptor lockFile(const QByteArray &path, int how)
{
    Descriptor file(::open(path.constData(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
    while (file && ::flock(file.get(), how) != 0) {
        if (errno != EINTR)
            return Descriptor();
    }
    return file;
}

} // namespace

SnapshotGate::SnapshotGate(const QString &folder)
    : m_entrance(QFile::encodeName(folder + u"/gate.entrance"_s)), m_inside(QFile::encodeName(folder + u"/gate.inside"_s))
{
}

SnapshotGate::Pass SnapshotGate::pass() const
{
    std::unique_lock guard(m_mutex);
    if (Pass latest = m_sharedUntil.hasExpired() ? nullptr : m_latest.lock())
        return latest;
    guard.unlock();
    // Who waits at the entrance for all others to leave the inside lets nobody in; else a busy server would never be still.
    const Descriptor entrance = lockFile(m_entrance, LOCK_SH);
    Descriptor inside = entrance ? lockFile(m_inside, LOCK_SH) : Descriptor();
    Pass pass = inside ? std::make_shared<const Descriptor>(std::move(inside)) : nullptr;
    guard.lock();
    m_latest = pass;
    m_sharedUntil = QDeadlineTimer(std::chrono::milliseconds(50));
    return pass;
}

Result<Descriptor> SnapshotGate::close(std::chrono::milliseconds timeout) const
{
    const Descriptor entrance = lockFile(m_entrance, LOCK_EX);
    if (!entrance)
        return failure(u"storage.failed"_s, u"cannot open %1: %2"_s.arg(QFile::decodeName(m_entrance), qt_error_string(errno)));
    QElapsedTimer clock;
    clock.start();
    while (true) {
        Descriptor inside = lockFile(m_inside, LOCK_EX | LOCK_NB);
        if (inside)
            return inside;
        if (clock.hasExpired(timeout.count()))
            return failure(u"backup.busy"_s, u"timed out waiting for writes in progress to finish"_s);
        QThread::msleep(pauseMs);
    }
}

} // namespace csis::stateserver
