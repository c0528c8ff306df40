// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <algorithm>

namespace csis::cli {

/// Aligns rows of equal length in columns.
inline QStringList tableLines(const QList<QStringList> &rows)
{
    QStringList lines(rows.size());
    for (qsizetype column = 0; column < rows.value(0).size(); ++column) {
        qsizetype width = 0;
        for (const QStringList &row : rows)
            width = std::max(width, row[column].size());
        for (qsizetype i = 0; i < rows.size(); ++i)
            lines[i] += rows[i][column].leftJustified(width + 2);
    }
    for (QString &line : lines)
        line = line.trimmed();
    return lines;
}

} // namespace csis::cli
