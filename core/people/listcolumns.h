// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/csvreader.h"

#include <QCoreApplication>
#include <QMap>

namespace csis::people {

enum class ColumnRole { Login, Key, GitHub, GitLab, Admin, FirstName, LastName };

/// The columns that the user has chosen, each by its title or by its number from 1. An empty list means none,
/// and a role without an entry is left to the reader.
using ColumnChoices = QMap<ColumnRole, QStringList>;

/// What the columns of a list of people are used for.
struct ListColumns
{
    Q_DECLARE_TR_FUNCTIONS(csis::people::ListColumns)

public:
    QStringList titles = {}; ///< one for each column, and empty where it has none
    /// Without a column for the login, it is the name of the person's account.
    QMap<ColumnRole, QList<qsizetype>> byRole = {};
    QList<qsizetype> withKeys = {};
    QString problem = {}; ///< why the choice is open

    /// `rows` are those below the header.
    static ListColumns choose(const QStringList &header, const QList<csv::Row> &rows,
                              const ColumnChoices &choices);
    /// Whether the manual lists it as a title for login names, keys or accounts.
    static bool isListedTitle(const QString &cell);
    /// Whether it has a word that such a title usually has.
    static bool isLikelyTitle(const QString &cell);
    /// Reads options of the form ROLE=COLUMN.
    static Result<ColumnChoices> parseChoices(const QStringList &options);
    static QString label(ColumnRole role);

    bool has(ColumnRole role, qsizetype column) const { return byRole.value(role).contains(column); }
    bool isUsed(qsizetype column) const;
    /// The title in quotation marks, or else the number.
    QString nameOf(qsizetype column) const;
    QString namesOf(const QList<qsizetype> &columns) const;
    /// A sentence on the choice, and one on the columns that are left.
    QStringList describe() const;
};

} // namespace csis::people
