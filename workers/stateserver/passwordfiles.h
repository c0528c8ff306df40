// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/passwords.h"
#include "core/statestore/settings.h"

#include <QDeadlineTimer>

#include <functional>

namespace csis::stateserver {

/// The users as their files have them at this moment: whoever replaces a file changes who gets in with the next request.
class PasswordFiles
{
public:
    /// `say` gets what is wrong with a file each time it is read.
    PasswordFiles(const statestore::ServerSettings &settings, Random &random, std::function<void(const QString &)> say);

    const statestore::PasswordBook &current();
    /// Whether the files had this user when they were last read.
    bool has(const QByteArray &user) const { return m_book.has(user); }
    /// Makes the next request read the files again.
    void reload() { m_stamp.clear(); }
    /// Sets the hash of the user whose password is in Vault; empty while it is unknown. The files have no effect on that user.
    void setVaultHash(const QByteArray &hash) { m_vaultHash = hash; }

private:
    QByteArray stamp() const;
    void load();

    QString m_file;
    QMap<QString, QString> m_own;
    Random &m_random;
    std::function<void(const QString &)> m_say;
    QByteArray m_stamp; ///< what told the files apart when they were read
    QDeadlineTimer m_retryAt{QDeadlineTimer::Forever}; ///< for a file that could not be read
    statestore::PasswordBook m_book;
    QByteArray m_vaultUser;
    QByteArray m_vaultHash;
};

} // namespace csis::stateserver
