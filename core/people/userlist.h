// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/listcolumns.h"
#include "core/rules/keyaccounts.h"

namespace csis::people {

inline constexpr qsizetype largestUserList = qsizetype(1) << 20; ///< in bytes
inline constexpr qsizetype mostListedUsers = 500;

/// A person to add to a project.
struct NewUser
{
    int row = 0; ///< 0 unless it comes from a list
    QString name = {};
    QStringList keys = {}; ///< as rules::readPublicKeys() returns them
    QList<rules::KeyAccount> accounts = {};
    bool isAdmin = false;
    QString firstName = {};
    QString lastName = {};
    QString uid = {}; ///< empty unless the user has chosen it

    /// Adds the keys that rules::readPublicKeys() finds.
    Result<void> addKeys(const QString &text);
    Result<void> addAccount(rules::KeyAccount::Site site, const QString &text);
    /// A sentence about this person, after their row and name.
    QString about(const QString &sentence) const;
};

struct UserList
{
    QList<NewUser> users = {};
    QStringList problems = {}; ///< each names its row, which is not among `users`
    QStringList notes = {};    ///< how the list was read, beginning with the choice of columns
    ListColumns columns = {};  ///< empty unless it is a table
    /// The former logins that the user has asked for, whoever has them now.
    QStringList restored = {};
};

/// Reads a table or a pasted list. In the latter, a line has a login name, and then keys, accounts such as
/// github:NAME, or the word admin.
UserList readUserList(const QString &text);
UserList readUserListAs(const QString &text, const ColumnChoices &choices);

bool isLoginName(const QString &name);
/// Why a text cannot be a login name; empty if it can.
QString loginNameFault(const QString &name);

} // namespace csis::people
