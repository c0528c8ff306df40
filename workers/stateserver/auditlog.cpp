// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/auditlog.h"

#include "core/statestore/lockrecord.h"
#include "workers/files/system.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/descriptor.h"

#include <QFileInfo>
#include <QJsonDocument>

#include <array>

#include <fcntl.h>
#include <pwd.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

QString commandLogFile(const statestore::ServerSettings &settings)
{
    return settings.data + u"/audit.log"_s;
}

// Only to a regular file: /dev/stdout would be this command's output, which can be a backup.
bool appendToLog(const QString &path, const QByteArray &line)
{
    const Descriptor file(::open(QFile::encodeName(path).constData(),
                                 O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0640));
    struct stat status = {};
    return file && ::fstat(file.get(), &status) == 0 && S_ISREG(status.st_mode) &&
           ::write(file.get(), line.constData(), size_t(line.size())) == line.size() &&
           ::fdatasync(file.get()) == 0;
}

} // namespace

QString localUser()
{
    if (const QString sudoer = qEnvironmentVariable("SUDO_USER"); !sudoer.isEmpty())
        return u"local:"_s + sudoer;
    passwd entry{};
    passwd *found = nullptr;
    std::array<char, 4096> buffer{};
    ::getpwuid_r(::getuid(), &entry, buffer.data(), buffer.size(), &found);
    return u"local:"_s + (found ? QString::fromLocal8Bit(found->pw_name) : QString::number(::getuid()));
}

Result<void> recordCommand(const statestore::ServerSettings &settings, const CommandRecord &record)
{
    QJsonObject fields{{u"at"_s, QString::fromLatin1(statestore::timeText(files::SystemClock().now()))},
                       {u"by"_s, localUser()},
                       {u"uid"_s, qint64(::getuid())},
                       {u"command"_s, record.command},
                       {u"exit"_s, record.exitCode}};
    if (!record.path.isEmpty())
        fields.insert(u"path", record.path);
    if (!record.note.isEmpty())
        fields.insert(u"note", record.note);
    const QByteArray line = QJsonDocument(fields).toJson(QJsonDocument::Compact) + '\n';
    const AsOwner owner(settings.data);
    if ((!settings.log.isEmpty() && appendToLog(settings.log, line)) ||
        appendToLog(commandLogFile(settings), line))
        return {};
    return failure(u"audit.unwritable"_s, u"cannot record this command in %1: %2"_s.arg(
                                              commandLogFile(settings), qt_error_string(errno)));
}

CommandLogReader::CommandLogReader(const statestore::ServerSettings &settings)
    : m_file(commandLogFile(settings)), m_position(QFileInfo(m_file).size())
{
}

QByteArray CommandLogReader::takeNewLines()
{
    QFile file(m_file);
    if (file.size() < m_position)
        m_position = 0; // it was rotated
    if (file.size() == m_position || !file.open(QIODevice::ReadOnly) || !file.seek(m_position))
        return {};
    QByteArray lines = file.readAll();
    lines.truncate(lines.lastIndexOf('\n') + 1);
    m_position += lines.size();
    return lines;
}

} // namespace csis::stateserver
