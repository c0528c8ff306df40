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

/// decodeText(), with advice for a spreadsheet. Errors: "csv.binary" for a workbook, and "text.encoding".
Result<QString> decode(const QByteArray &bytes);

/// Splits at the tab, semicolon or comma that most rows use, and trims the cells. Empty rows and
/// comments, which begin with # and a space, are left out. `comments` gets the latter, each as one cell.
/// Error: "csv.quote".
Result<QList<Row>> read(const QString &text, QList<Row> *comments = nullptr);

} // namespace csis::csv
