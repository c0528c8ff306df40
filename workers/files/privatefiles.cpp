// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/files/privatefiles.h"

#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/say.h"

#include <QDir>

#include <cerrno>
#include <sys/stat.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::files {

Result<void> restrictToOwner(const QString &path)
{
    const QByteArray name = QFile::encodeName(path);
    struct stat status = {};
    if (::stat(name.constData(), &status) == 0 && ((status.st_mode & (S_IRWXG | S_IRWXO)) == 0 ||
                                                   ::chmod(name.constData(), status.st_mode & S_IRWXU) == 0))
        return {};
    const QString cause = qt_error_string(errno);
    return failure(u"files.not-private"_s,
                   tr("%1 can contain secrets, and cannot be made private: %2. Make sure that you own it.")
                       .arg(path, cause));
}

bool claimDirectory(const QString &path)
{
    const QByteArray name = QFile::encodeName(path);
    ::mkdir(name.constData(), S_IRWXU);
    struct stat status = {};
    return ::lstat(name.constData(), &status) == 0 && S_ISDIR(status.st_mode) &&
           status.st_uid == ::geteuid() && (status.st_mode & ACCESSPERMS) == S_IRWXU;
}

Result<void> ignoreInGit(const QString &directory, const QByteArrayList &lines)
{
    const QString file = directory + u"/.gitignore"_s;
    return (QFile::exists(file) ? DiskFiles().read(file) : QByteArray()).and_then([&](QByteArray text) {
        const QByteArrayList present = QByteArray(text).replace('\r', "").split('\n');
        QByteArrayList missing = lines;
        missing.removeIf([&](const QByteArray &line) { return present.contains(line); });
        if (!text.isEmpty() && !text.endsWith('\n'))
            text += '\n';
        return missing.isEmpty() ? Result<void>() : replaceFile(file, text + missing.join('\n') + '\n');
    });
}

Result<void> makePrivateDirectory(const QString &path)
{
    if (!QDir().mkpath(path))
        return failure(u"files.not-private"_s, tr("%1 cannot be written").arg(path));
    return restrictToOwner(path).and_then([&] { return ignoreInGit(path, {"*"}); });
}

} // namespace csis::files
