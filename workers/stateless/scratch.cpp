// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/scratch.h"

#include "core/base/text.h"
#include "workers/files/privatefiles.h"
#include "workers/store/say.h"

#include <QDir>

#include <utility>

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

bool isInMemory(const QByteArray &folder)
{
    struct statfs system = {};
    return ::statfs(folder.constData(), &system) == 0 && (system.f_type == TMPFS_MAGIC || system.f_type == RAMFS_MAGIC);
}

QString privateFolder()
{
    for (const QString &base : {u"/dev/shm"_s, qEnvironmentVariable("XDG_RUNTIME_DIR")}) {
        const QString folder = base + u"/csis-stateless-"_s + QString::number(::getuid());
        if (!base.isEmpty() && isInMemory(QFile::encodeName(base)) && files::claimDirectory(folder))
            return folder;
    }
    return {};
}

// Whoever holds no lock any more needs no folder.
void sweep(const QString &base)
{
    for (const QFileInfo &one : QDir(base).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        // Held until all is removed: the next run of that estate fills the folder as soon as it has the lock.
        if (const Result<process::FileLock> lock = process::FileLock::take(one.filePath() + u".lock"_s, 0))
            QDir(one.filePath()).removeRecursively();
    }
}

Result<process::FileLock> lockOf(const QString &file, const std::function<void()> &waiting, const std::stop_token &stop)
{
    Result<process::FileLock> lock = process::FileLock::take(file, 0);
    if (lock || lock.error().id != "lock.timeout"_L1)
        return lock;
    waiting();
    return process::FileLock::take(file, -1, stop);
}

} // namespace

Result<Scratch> Scratch::make(const QString &estate, const std::function<void()> &waiting, const std::stop_token &stop)
{
    const QString base = privateFolder();
    if (base.isEmpty())
        return failure(u"stateless.no-memory"_s, say("Plans contain secrets and are kept in memory only. Make /dev/shm writable, or set "
                                                     "XDG_RUNTIME_DIR to a tmpfs directory."));
    sweep(base);
    const QString path = base + u'/' + sha256Hex(estate.toUtf8()).first(16);
    Result<process::FileLock> lock = lockOf(path + u".lock"_s, waiting, stop);
    if (!lock)
        return std::unexpected(lock.error());
    // The tool that changes the cloud outlives this program for a moment when that is killed: the next run waits for it.
    lock->bequeath();
    QDir(path).removeRecursively();
    if (!files::claimDirectory(path))
        return failure(u"stateless.no-memory"_s, say("Cannot create %1").arg(path));
    return Scratch(path, std::move(*lock));
}

Scratch::Scratch(Scratch &&other) noexcept : m_path(std::exchange(other.m_path, {})), m_lock(std::move(other.m_lock)) {}

Scratch::~Scratch()
{
    if (!m_path.isEmpty())
        QDir(m_path).removeRecursively();
}

} // namespace csis::stateless
