// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/instanceschedule.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

int minuteOfDay(const QString &time)
{
    return time.section(u':', 0, 0).toInt() * 60 + time.section(u':', 1).toInt();
}

QString cronExpression(const QString &time, const QStringList &days, int daysLater)
{
    const QStringList &week = model::weekdays();
    QStringList names;
    for (qsizetype i = 0; i < week.size(); ++i) {
        if (days.contains(week[i]))
            names.append(week[(i + daysLater) % week.size()].toUpper());
    }
    const int minute = minuteOfDay(time);
    return u"cron(%1 %2 ? * %3 *)"_s.arg(minute % 60)
        .arg(minute / 60)
        .arg(names.isEmpty() ? u"*"_s : names.join(u','));
}

} // namespace

hcl::Value scheduleArgument(const model::Schedule &schedule, const QString &role)
{
    QList<hcl::MapEntry> actions;
    if (!schedule.start.isEmpty())
        actions.append({u"start"_s, cronExpression(schedule.start, schedule.days, 0)});
    if (!schedule.stop.isEmpty()) {
        const bool isOvernight = minuteOfDay(schedule.stop) < minuteOfDay(schedule.start);
        actions.append({u"stop"_s, cronExpression(schedule.stop, schedule.days, isOvernight ? 1 : 0)});
    }
    return hcl::Value::map({{u"actions"_s, hcl::Value::map(std::move(actions), hcl::Layout::Lines)},
                            {u"role"_s, role},
                            {u"time_zone"_s, schedule.timeZone}},
                           hcl::Layout::Lines);
}

} // namespace csis::aws
