// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/passwordfiles.h"

#include <QFile>

#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

constexpr int ownCost = 10; // the machine makes these passwords, long and random

} // namespace

PasswordFiles::PasswordFiles(const statestore::ServerSettings &settings, Random &random, std::function<void(const QString &)> say)
    : m_file(settings.passwords), m_own(settings.ownPasswords), m_random(random), m_say(std::move(say)),
      m_vaultUser(settings.vault.managesPassword() ? settings.vault.user.toUtf8() : QByteArray())
{
}

const statestore::PasswordBook &PasswordFiles::current()
{
    QByteArray now = stamp();
    if (now != m_stamp || m_retryAt.hasExpired()) {
        m_stamp = std::move(now);
        load();
    }
    if (m_vaultHash.isEmpty())
        m_book.remove(m_vaultUser);
    else
        m_book.set(m_vaultUser, m_vaultHash);
    return m_book;
}

QByteArray PasswordFiles::stamp() const
{
    QByteArray text("files");
    const auto add = [&text](const QString &path) {
        struct stat status = {};
        if (path.isEmpty() || ::stat(QFile::encodeName(path).constData(), &status) != 0)
            status = {};
        for (const qint64 part : {qint64(status.st_ino), qint64(status.st_size), qint64(status.st_mtim.tv_sec), qint64(status.st_mtim.tv_nsec),
                                  qint64(status.st_ctim.tv_sec), qint64(status.st_ctim.tv_nsec)})
            text += ' ' + QByteArray::number(part);
    };
    add(m_file);
    for (const QString &path : m_own)
        add(path);
    return text;
}

void PasswordFiles::load()
{
    QStringList faults;
    QFile file(m_file);
    const bool isRead = m_file.isEmpty() || file.open(QIODevice::ReadOnly);
    constexpr std::chrono::seconds retryPause(5); // the cause may be temporary, such as too many open files
    m_retryAt = isRead ? QDeadlineTimer(QDeadlineTimer::Forever) : QDeadlineTimer(retryPause);
    if (!isRead)
        m_say(u"cannot read %1, so its users cannot sign in: %2"_s.arg(m_file, file.errorString()));
    m_book = statestore::PasswordBook::read(file.isOpen() ? file.readAll() : QByteArray(), faults);
    for (const QString &fault : std::as_const(faults))
        m_say(m_file + u": "_s + fault);
    for (auto own = m_own.cbegin(); own != m_own.cend(); ++own) {
        const QByteArray user = own.key().toUtf8();
        m_book.remove(user); // a hash that somebody else gave for this user has no effect
        QFile secret(*own);
        QByteArray password = secret.open(QIODevice::ReadOnly) ? secret.readAll() : QByteArray();
        if (!secret.isOpen() && secret.exists()) {
            m_retryAt = QDeadlineTimer(retryPause);
            m_say(u"cannot read %1, so %2 cannot sign in: %3"_s.arg(*own, own.key(), secret.errorString()));
            continue;
        }
        while (password.endsWith('\n') || password.endsWith('\r'))
            password.chop(1);
        if (const Result<QByteArray> hash = statestore::hashPassword(password, ownCost, m_random))
            m_book.set(user, *hash);
        else
            m_say(u"%1 has no password yet (%2)"_s.arg(own.key(), *own));
        secrets::wipe(password);
    }
}

} // namespace csis::stateserver
