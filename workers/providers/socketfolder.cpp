// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/socketfolder.h"

#include "core/providers/say.h"
#include "workers/files/privatefiles.h"

#include <QDir>

#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

// A provider's socket has the longest name.
bool isShortEnough(const QByteArray &parent)
{
    return size_t(parent.size()) + sizeof "/XXXXXX/plugin4294967295" <= sizeof sockaddr_un::sun_path;
}

Result<process::FileLock> lockFolder(const QString &folder, int timeoutMs)
{
    return process::FileLock::take(folder + u"/lock"_s, timeoutMs);
}

void removeAbandoned(const QString &parent)
{
    for (const QFileInfo &folder :
         QDir(parent).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks)) {
        if (lockFolder(folder.filePath(), 0))
            QDir(folder.filePath()).removeRecursively();
    }
}

} // namespace

SocketFolder::SocketFolder(process::FileLock inUse, QTemporaryDir folder)
    : m_inUse(std::move(inUse)), m_folder(std::move(folder))
{
}

Result<SocketFolder> SocketFolder::create()
{
    for (const QString &base : {qEnvironmentVariable("XDG_RUNTIME_DIR"), QDir::tempPath(), u"/tmp"_s}) {
        const QString parent = QDir::cleanPath(base + u"/csis-relay-"_s + QString::number(::geteuid()));
        if (!base.startsWith(u'/') || !isShortEnough(QFile::encodeName(parent)) ||
            !files::claimDirectory(parent))
            continue;
        // A new directory looks abandoned until it is locked, so nobody else may clean up in between.
        const Result<process::FileLock> creating = lockFolder(parent, 2000);
        if (!creating)
            continue;
        removeAbandoned(parent);
        QTemporaryDir folder(parent + u"/XXXXXX"_s);
        if (!folder.isValid())
            continue;
        if (Result<process::FileLock> inUse = lockFolder(folder.path(), 0))
            return SocketFolder(std::move(*inUse), std::move(folder));
    }
    return failure(u"reuse.socket"_s, tr("cannot create a private directory for the socket"));
}

QString SocketFolder::relaySocket() const
{
    return m_folder.filePath(u"relay"_s);
}

} // namespace csis::providers
