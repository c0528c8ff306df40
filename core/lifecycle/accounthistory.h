// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/records.h"

#include <QHash>
#include <QSet>

namespace csis::lifecycle {

/// Who has had an account on the instances, and with which keys. A login name keeps its uid and its home, so
/// only a key can tell a person who returns from another one with the same name.
class AccountHistory
{
public:
    explicit AccountHistory(const meta::MetaState &meta) { add(meta); }
    /// Adds the records of another target.
    void add(const meta::MetaState &meta);

    bool hadAccount(const QString &name) const { return m_accounts.contains(name); }
    /// Whether an apply has taken the login away.
    bool isRevoked(const QString &name) const { return m_accounts.value(name).isRevoked; }
    /// Those who have or had a key.
    QStringList holdersOf(const QString &key) const;
    /// Whether someone with these keys may be another person than the last one who could log in by this name.
    bool mayBeSomeoneElse(const QString &name, const QStringList &keys) const;

private:
    struct Account
    {
        bool isRevoked = false;
        bool hasKnownKeys = false;
        QSet<QString> keys;     ///< digests
        QSet<QString> lastKeys; ///< those that it has now, or that it lost together with the login
    };

    QHash<QString, Account> m_accounts;
};

} // namespace csis::lifecycle
