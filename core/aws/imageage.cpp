// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/imageage.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {

int imageMonths(const meta::MetaState &meta, const QString &ami, const QDateTime &now)
{
    constexpr double daysPerMonth = 365.0 / 12;
    constexpr qsizetype dateLength = 10;
    qint64 days = 0;
    for (const meta::BuildRecord &build : meta.lineage) {
        if (build.buildId != ami)
            continue;
        // The ID of a bake's run begins with its date.
        for (const QString &key : {u"created"_s, u"time"_s, u"run"_s}) {
            const QString date = build.raw[key].text().left(dateLength).replace(u'_', u'-');
            days = std::max(days, QDate::fromString(date, Qt::ISODate).daysTo(now.date()));
        }
    }
    return int(double(days) / daysPerMonth);
}

} // namespace csis::aws
