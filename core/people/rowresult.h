// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QStringList>

namespace csis::people {

/// What an import does with one row of a list, or with a user who is not on it.
struct RowResult
{
    Q_DECLARE_TR_FUNCTIONS(csis::people::RowResult)

public:
    enum class Status {
        New,
        Updated,  ///< the user exists, and gets keys or a last day
        Existing, ///< the user exists, and stays as it is
        Duplicate,
        Skipped,
        Bad,
        Absent,  ///< a user who is not on the list, and stays
        Removed, ///< an absent user who was chosen for removal
    };

    int row = 0;       ///< 0 unless it comes from a list
    QString name = {}; ///< empty unless it is a valid login name
    Status status = Status::Bad;
    QStringList remarks = {}; ///< whole sentences; for a row that is left out, they give the reason
    QStringList keys = {};    ///< the fingerprints of those that are added, each with its site
    bool isAdmin = false;

    QString id = {};         ///< NewUser::id()
    QStringList rivals = {}; ///< the ids of the rows that give this login name to other keys or people
    bool isOptional = false; ///< the user can include or exclude it
    bool isFormer = false;   ///< it is included only if its name is in UserList::restored
    bool lacksPublishedKeys = false; ///< it is bad because of what a site has answered

    bool changesUser() const { return status == Status::New || status == Status::Updated; }
    /// As in "Row 3 (alice): ", followed by the remarks.
    QString sentence() const;
    /// The remarks and the keys on one line.
    QString details() const;

    static QString label(Status status);
    /// The value in JSON.
    static QString word(Status status);
};

/// A sentence after the row and the login name that it is about. For row 0, it stays as it is.
QString aboutRow(int row, const QString &name, const QString &sentence);

} // namespace csis::people
