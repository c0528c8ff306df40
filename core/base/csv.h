// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QStringList>

namespace csis::csv {

struct Row
{
    int number = 0; ///< as a spreadsheet counts them, from 1
    QStringList cells;
};

/// Decodes UTF-8, UTF-16 with a byte order mark, or else Windows-1252, which Excel saves in Western Europe
/// and America. Error: "csv.binary".
Result<QString> decode(const QByteArray &bytes, bool *isWindows1252 = nullptr);

/// Splits at the tab, semicolon or comma that most rows use, and trims the cells. Empty rows and
/// comments, which begin with # and a space, are left out. Error: "csv.quote".
Result<QList<Row>> read(const QString &text);

/// RFC 4180, in UTF-8 with a byte order mark. A cell that a spreadsheet would take for a formula gets a
/// leading apostrophe.
QByteArray write(const QList<QStringList> &rows);

} // namespace csis::csv
