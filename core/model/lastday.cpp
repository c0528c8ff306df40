// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/lastday.h"

#include <QRegularExpression>
#include <QTimeZone>

using namespace Qt::StringLiterals;

namespace csis::model {

Result<QDate> LastDay::parse(const QString &text)
{
    static const QRegularExpression iso(uR"(\A[0-9]{4}-[0-9]{2}-[0-9]{2}\z)"_s);
    static const QRegularExpression yearLast(uR"(\A([0-9]{1,2})[/.-]([0-9]{1,2})[/.-]([0-9]{4})\z)"_s);
    constexpr int firstYear = 2000;
    const QString value = text.trimmed();
    const auto rejected = [](const QString &message) { return failure(u"user.until"_s, message); };
    if (value.isEmpty() || value.compare("never"_L1, Qt::CaseInsensitive) == 0)
        return QDate();
    if (iso.match(value).hasMatch()) {
        const QDate day = QDate::fromString(value, Qt::ISODate);
        if (!day.isValid())
            return rejected(tr("The calendar has no day %1. Write the year, the month and the day, as in "
                               "2027-06-30.")
                                .arg(value));
        if (day.year() < firstYear)
            return rejected(tr("%1 is before the year 2000. Correct the year.").arg(value));
        return day;
    }
    const QRegularExpressionMatch match = yearLast.match(value);
    const QDate dayFirst(match.captured(3).toInt(), match.captured(2).toInt(), match.captured(1).toInt());
    const QDate monthFirst(match.captured(3).toInt(), match.captured(1).toInt(), match.captured(2).toInt());
    if (dayFirst.isValid() && monthFirst.isValid() && dayFirst != monthFirst)
        return rejected(tr("%1 can mean two different days. Write the year, the month and the day: %2 or %3.")
                            .arg(value, monthFirst.toString(Qt::ISODate), dayFirst.toString(Qt::ISODate)));
    const QDate meant = dayFirst.isValid() ? dayFirst : monthFirst;
    return rejected(tr("Write the last day as the year, the month and the day, as in %1.")
                        .arg(meant.isValid() ? meant.toString(Qt::ISODate) : u"2027-06-30"_s));
}

QDateTime LastDay::end(QDate day)
{
    return day.addDays(1).startOfDay(QTimeZone::UTC);
}

} // namespace csis::model
