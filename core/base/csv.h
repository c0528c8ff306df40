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

/// Decodes UTF-8, UTF-16 with a byte order mark, or else Latin-1, which is close to what Excel saves in
/// Western Europe. Error: "csv.binary".
Result<QString> decode(const QByteArray &bytes);

/// Splits at the tab, semicolon or comma that the first row uses, and trims the cells. Empty rows and
/// comments, which begin with # and a space, are left out. Error: "csv.quote".
Result<QList<Row>> read(const QString &text);

} // namespace csis::csv
