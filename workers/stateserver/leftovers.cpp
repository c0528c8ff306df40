// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/leftovers.h"

#include <QDir>
#include <QFile>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {

Descriptor claimFile(const QString &path)
{
    Descriptor file(
        ::open(QFile::encodeName(path).constData(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK));
    struct stat status = {};
    const bool isClaimed = file && ::flock(file.get(), LOCK_EX | LOCK_NB) == 0 &&
                           ::fstat(file.get(), &status) == 0 && status.st_nlink > 0 &&
                           status.st_uid == ::geteuid();
    return isClaimed ? std::move(file) : Descriptor();
}

CleanupNote::CleanupNote(const QString &data, const QString &kind, const QString &subject)
    : m_path(QFile::encodeName(u"%1/unfinished-%2-XXXXXX"_s.arg(data, kind))),
      m_file(::mkostemp(m_path.data(), O_CLOEXEC))
{
    const QByteArray text = subject.toUtf8();
    if (!m_file)
        m_path.clear();
    else if (::flock(m_file.get(), LOCK_EX) == 0 &&
             ::write(m_file.get(), text.constData(), size_t(text.size())) > 0)
        ::fsync(m_file.get());
}

CleanupNote::~CleanupNote()
{
    if (!m_path.isEmpty())
        ::unlink(m_path.constData());
}

void CleanupNote::sweep(const QString &data, const QString &kind,
                        const std::function<bool(const QString &)> &cleanUp)
{
    for (const QFileInfo &note : QDir(data).entryInfoList({u"unfinished-%1-*"_s.arg(kind)}, QDir::Files)) {
        const Descriptor claimed = claimFile(note.filePath());
        QFile file;
        if (!claimed || !file.open(claimed.get(), QIODevice::ReadOnly))
            continue;
        const QString subject = QString::fromUtf8(file.readAll());
        if (subject.isEmpty() || cleanUp(subject))
            QFile::remove(note.filePath());
    }
}

} // namespace csis::stateserver
