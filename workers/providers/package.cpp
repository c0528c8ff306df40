// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/package.h"

#include "core/providers/say.h"
#include "core/providers/sha256.h"
#include "workers/providers/cachefile.h"

#include <QDirIterator>
#include <QSysInfo>

#include <ctime>

#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace csis::providers {
namespace {

QString platform()
{
    const QString cpu = QSysInfo::buildCpuArchitecture();
    return u"linux_"_s + (cpu == "x86_64"_L1 ? u"amd64"_s : cpu);
}

QStringList filesIn(const QDir &folder)
{
    QStringList paths;
    QDirIterator entries(folder.path(), QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot,
                         QDirIterator::Subdirectories);
    while (entries.hasNext()) {
        if (const QFileInfo entry = entries.nextFileInfo(); !entry.isDir() || entry.isSymLink())
            paths.append(folder.relativeFilePath(entry.filePath()));
    }
    paths.sort();
    return paths;
}

// Differs after any change to the files. It is empty if one of them changed so recently that a second change
// could get the same time stamp.
QByteArray changeStamp(const QDir &folder, const QStringList &paths)
{
    QByteArray stamp;
    for (const QString &path : paths) {
        struct stat status = {};
        if (::stat(QFile::encodeName(folder.filePath(path)).constData(), &status) != 0 ||
            status.st_ctim.tv_sec + 2 > std::time(nullptr))
            return {};
        stamp += path.toUtf8() + '\0';
        for (const qint64 number : {qint64(status.st_dev), qint64(status.st_ino), qint64(status.st_size),
                                    qint64(status.st_mtim.tv_sec), qint64(status.st_mtim.tv_nsec),
                                    qint64(status.st_ctim.tv_sec), qint64(status.st_ctim.tv_nsec)})
            stamp += QByteArray::number(number) + ' ';
    }
    return stamp;
}

// Empty if a file cannot be read.
QByteArray hashFiles(const QDir &folder, const QStringList &paths)
{
    QMap<QByteArray, QByteArray> digests;
    QByteArray buffer(1 << 18, Qt::Uninitialized);
    for (const QString &path : paths) {
        QFile file(folder.filePath(path));
        if (!QFileInfo(file).isFile() || !file.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
            return {};
        Sha256 hash;
        while (const qint64 size = file.read(buffer.data(), buffer.size())) {
            if (size < 0)
                return {};
            hash.add(QByteArrayView(buffer).first(size));
        }
        digests.insert(path.toUtf8(), hash.finish());
    }
    return packageHash(digests);
}

bool isProviderProgram(const QString &path)
{
    constexpr auto name = "terraform-provider-aws"_L1;
    return !path.contains(u'/') &&
           (path == name || path.startsWith(name + u'_') || path.startsWith(name + u'.'));
}

} // namespace

Result<Package> verifyPackage(const QString &dataFolder, const LockedProvider &provider,
                              const QString &cacheFolder)
{
    const QString link = dataFolder + u"/providers/"_s +
                         QString::fromUtf8(provider.address + '/' + provider.version) + u'/' + platform();
    const QString target = QFileInfo(link).canonicalFilePath();
    const QDir folder(target);
    const QStringList paths = target.isEmpty() ? QStringList() : filesIn(folder);
    const auto program = std::ranges::find_if(paths, isProviderProgram);
    if (program == paths.end())
        return failure(u"reuse.checksum"_s, tr("the AWS provider is not installed in %1").arg(link));

    const QByteArray stamp = changeStamp(folder, paths);
    const CacheFile remembered(cacheFolder, u"checksum"_s, stamp);
    Package package{folder.filePath(*program), stamp.isEmpty() ? QByteArray() : remembered.read()};
    if (provider.hashes.contains(package.hash))
        return package;
    package.hash = hashFiles(folder, paths);
    if (!provider.hashes.contains(package.hash))
        return failure(u"reuse.checksum"_s, tr("%1 matches no checksum in the lock file").arg(link));
    if (!stamp.isEmpty() && stamp == changeStamp(folder, paths))
        remembered.write(package.hash);
    return package;
}

} // namespace csis::providers
