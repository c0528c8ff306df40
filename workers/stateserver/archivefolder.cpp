// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/archivefolder.h"

#include "workers/stateserver/leftovers.h"

#include <QCryptographicHash>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QProcess>

#include <cstdlib>

#include <fcntl.h>
#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {

Result<ArchiveFolder> ArchiveFolder::make(const QString &beside, const QString &prefix)
{
    for (const QFileInfo &old : QDir(beside).entryInfoList({prefix + u"??????"_s}, QDir::Dirs | QDir::Hidden | QDir::NoSymLinks)) {
        // After an interrupted restore, a folder with "accept" in it can be the store that was replaced.
        if (const Descriptor lock = claimFile(old.filePath()); lock && !QFileInfo::exists(old.filePath() + u"/accept"_s))
            QDir(old.filePath()).removeRecursively();
    }
    constexpr int attempts = 3; // another command can take a new folder for a leftover before it is locked
    for (int attempt = 0; attempt < attempts; ++attempt) {
        QByteArray path = QFile::encodeName(beside + u'/' + prefix + u"XXXXXX"_s);
        if (!::mkdtemp(path.data()))
            break;
        if (Descriptor lock = claimFile(QFile::decodeName(path)))
            return ArchiveFolder(QFile::decodeName(path), std::move(lock));
    }
    return failure(u"backup.folder"_s, u"cannot create a directory in %1: %2"_s.arg(beside, qt_error_string(errno)));
}

ArchiveFolder::~ArchiveFolder()
{
    if (!m_path.isEmpty())
        QDir(m_path).removeRecursively();
}

Result<QMap<QString, QByteArray>> ArchiveFolder::digests() const
{
    QMap<QString, QByteArray> found;
    QDirIterator entries(m_path, QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot, QDirIterator::Subdirectories);
    while (entries.hasNext()) {
        const QFileInfo info = entries.nextFileInfo();
        if (info.isDir() && !info.isSymLink())
            continue;
        const QString name = info.filePath().sliced(m_path.size() + 1);
        QFile file(info.filePath());
        QCryptographicHash hash(QCryptographicHash::Sha256);
        if (info.isSymLink() || !info.isFile() || !file.open(QIODevice::ReadOnly) || !hash.addData(&file))
            return failure(u"backup.damaged"_s, u"%1 in the archive is not a readable regular file"_s.arg(name));
        found.insert(name, hash.result().toHex());
    }
    return found;
}

QString ArchiveFolder::keepAs(const QString &path)
{
    const QString temporary = std::exchange(m_path, QString());
    return QDir().rename(temporary, path) ? path : temporary;
}

Result<void> ArchiveFolder::handOver() const
{
    const QFileInfo parent(QFileInfo(m_path).path());
    QStringList paths{m_path};
    QDirIterator entries(m_path, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot, QDirIterator::Subdirectories);
    while (entries.hasNext())
        paths.append(entries.next());
    for (const QString &path : std::as_const(paths)) {
        const Descriptor entry(::open(QFile::encodeName(path).constData(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC));
        if (!entry || ::fchmod(entry.get(), QFileInfo(path).isDir() ? 0700 : 0600) != 0
            || (::geteuid() == 0 && ::fchown(entry.get(), parent.ownerId(), parent.groupId()) != 0) || ::fsync(entry.get()) != 0)
            return failure(u"backup.folder"_s, u"cannot write %1: %2"_s.arg(path, qt_error_string(errno)));
    }
    return {};
}

bool syncPath(const QString &path)
{
    const Descriptor entry(::open(QFile::encodeName(path).constData(), O_RDONLY | O_CLOEXEC));
    return entry && ::fsync(entry.get()) == 0;
}

Result<void> runToEnd(const QString &program, const QStringList &arguments, const QString &error)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::ForwardedOutputChannel);
    process.setInputChannelMode(QProcess::ForwardedInputChannel);
    process.start(program, arguments);
    if (!process.waitForStarted())
        return failure(error, u"cannot start %1: %2"_s.arg(program, process.errorString()));
    process.waitForFinished(-1);
    if (process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0)
        return {};
    return failure(error, u"%1 failed: %2"_s.arg(program, QString::fromLocal8Bit(process.readAllStandardError()).trimmed()));
}

} // namespace csis::stateserver
