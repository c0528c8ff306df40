// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/listcolumns.h"
#include "core/people/rowresult.h"
#include "core/rules/keyaccounts.h"

#include <QDate>
#include <QSet>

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
    QDate until = {}; ///< the last day, if one is to be set
    /// The cell that gave the login name, and the email addresses in the row. They tell namesakes apart.
    QStringList identity = {};

    /// The same for all rows with the same answers, wherever they are in the list.
    QString id() const;

    /// Adds the keys that rules::readPublicKeys() finds.
    Result<void> addKeys(const QString &text);
    Result<void> addAccount(rules::KeyAccount::Site site, const QString &text);
    /// A sentence about this person, after their row and name.
    QString about(const QString &sentence) const;
};

struct UserList
{
    QList<NewUser> users = {};
    QList<RowResult> otherRows = {}; ///< those that are skipped or bad, and so not among `users`
    QString problem = {};            ///< why no row could be read
    QStringList notes = {};          ///< how the list was read, beginning with the choice of columns
    ListColumns columns = {};        ///< empty unless it is a table
    /// The former logins that the user has asked for, whoever has them now.
    QStringList restored = {};
    QSet<QString> excluded = {}; ///< the ids of those whom the user has left out

    /// `problem`, or a sentence for each bad row.
    QStringList problems() const;
    /// A sentence for each skipped row.
    QStringList skipped() const;
    void setLastDay(QDate day);
};

/// Reads a table or a pasted list. In the latter, a line has a login name, and then keys, accounts such as
/// github:NAME, or the word admin.
UserList readUserList(const QString &text);
UserList readUserListAs(const QString &text, const ColumnChoices &choices);

/// Reads a date such as 2027-06-30, which must not be over. An empty text gives no date.
Result<QDate> readLastDay(const QString &text, const QDateTime &now);

bool isLoginName(const QString &name);
/// Why a text cannot be a login name; empty if it can.
QString loginNameFault(const QString &name);

} // namespace csis::people
