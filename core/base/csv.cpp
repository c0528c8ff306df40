// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/csv.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::csv {

QByteArray write(const QList<QStringList> &rows)
{
    static const QRegularExpression formula(uR"(\A\s*[=+\-@])"_s);
    QString text(QChar::ByteOrderMark);
    for (QStringList cells : rows) {
        for (QString &cell : cells) {
            if (cell.contains(formula))
                cell.prepend(u'\'');
            cell = u'"' + cell.replace(u'"', uR"("")"_s) + u'"';
        }
        text += cells.join(u',') + u"\r\n"_s;
    }
    return text.toUtf8();
}

} // namespace csis::csv
