// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/listcolumns.h"

// Tells the rows of people from those around them.
namespace csis::people {

/// Whether a row has one of the titles that the manual lists, and nothing that belongs to a person.
bool isListedHeader(const csv::Row &row);

/// The index of the row that has the titles of the columns, or -1.
qsizetype findHeader(const QList<csv::Row> &rows, const ColumnChoices &choices);

/// Removes the # that Brightspace puts before IDs and user names. Elsewhere, it may comment a person out.
void removeIdMarks(QList<csv::Row> &rows);

/// Takes the student out of `rows` that Canvas creates for its Student View, and returns it.
QList<csv::Row> takeTestStudents(QList<csv::Row> &rows, const QStringList &header);

/// Whether a row above the header has a login name and as many cells as a person, as after sorting.
bool isMisplacedPerson(const csv::Row &row, const ListColumns &columns);

/// Takes titles, totals and the like from both ends of `rows`, and returns them. A row with a key, an account
/// or an email address always stays, and so does one with the shape of the others. `columns` is null for a
/// list that is no table.
QList<csv::Row> takeCaptions(QList<csv::Row> &rows, const ListColumns *columns);

} // namespace csis::people
