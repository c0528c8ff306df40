// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/scheduleactions.h"

#include "core/base/settingchange.h"
#include "core/model/timetable.h"
#include "core/model/timezones.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

// AWS does not document whether it accepts an expression that has no future occurrence. So those that end
// also name this year, which has a 29 February.
constexpr auto distantYear = ",2096"_L1;

/// All starts, or all stops, at one time of day.
struct WeeklyTime
{
    int minute = 0;
    QStringList days = {}; ///< empty: every day

    QString cron(const QString &dates) const
    {
        return u"cron(%1 %2 %3)"_s.arg(minute % 60).arg(minute / 60).arg(dates);
    }
    QString weekly(const QString &months = u"*"_s, const QString &years = u"*"_s) const
    {
        return cron(u"? %1 %2 %3"_s.arg(months, days.isEmpty() ? u"*"_s : days.join(u',').toUpper(), years));
    }
    QString clock(QStringView format) const { return QTime(minute / 60, minute % 60).toString(format); }
};

using TimeOfPeriod = QString model::SchedulePeriod::*;

QMap<int, WeeklyTime> weeklyTimes(const model::Schedule &schedule, TimeOfPeriod time)
{
    const QStringList &week = model::weekdays();
    QMap<int, WeeklyTime> times;
    for (const model::SchedulePeriod &period : schedule.allPeriods()) {
        if ((period.*time).isEmpty())
            continue;
        const int minute = model::minuteOfDay(period.*time);
        const bool isDaily =
            period.days.isEmpty() || (times.contains(minute) && times[minute].days.isEmpty());
        const int daysLater = time == &model::SchedulePeriod::stop && period.stopsNextDay() ? 1 : 0;
        QStringList days = times.value(minute).days;
        for (int day = 0; day < week.size(); ++day) {
            if (period.isOn(day))
                days.append(week[(day + daysLater) % week.size()]);
        }
        days.removeDuplicates();
        times.insert(minute, {minute, isDaily ? QStringList() : days});
    }
    return times;
}

// Cron takes either days of the week or days of the month. So a month that the dates cut into gets an
// expression of its own, and the whole months of a year share one.
void addStartsOfYear(QMap<QString, QString> &actions, const QString &key, const WeeklyTime &time,
                     const model::Term &term, int year)
{
    const QString years = QString::number(year) + distantYear;
    QStringList wholeMonths;
    for (QDate month(year, 1, 1); month.year() == year; month = month.addMonths(1)) {
        QStringList days;
        bool isWhole = true;
        for (QDate day = month; day.month() == month.month(); day = day.addDays(1)) {
            if (!model::SchedulePeriod{.days = time.days}.isOn(day.dayOfWeek() - 1))
                continue;
            if (term.allows(day))
                days.append(QString::number(day.day()));
            else
                isWhole = false;
        }
        const QString number = QString::number(month.month());
        if (isWhole)
            wholeMonths.append(number);
        else if (!days.isEmpty())
            actions.insert(key + month.toString(u"-yyyy-MM"),
                           time.cron(u"%1 %2 ? %3"_s.arg(days.join(u','), number, years)));
    }
    if (!wholeMonths.isEmpty())
        actions.insert(u"%1-%2-rest"_s.arg(key).arg(year), time.weekly(wholeMonths.join(u','), years));
}

void addStarts(QMap<QString, QString> &actions, const QString &key, const WeeklyTime &time,
               const model::Term &term)
{
    const model::DayRange span = term.span();
    if (!span.first.isValid()) {
        actions.insert(key, time.weekly());
        return;
    }
    if (!term.first.isValid())
        actions.insert(key + u"-before"_s,
                       time.weekly(u"*"_s, u"2019-%1%2"_s.arg(span.first.year() - 1).arg(distantYear)));
    for (int year = span.first.year(); year <= span.last.year(); ++year)
        addStartsOfYear(actions, key, time, term, year);
    if (!term.last.isValid())
        actions.insert(key + u"-after"_s, time.weekly(u"*"_s, u"%1-2099"_s.arg(span.last.year() + 1)));
}

QString actionKey(const QString &action, const QString &firstTime, const WeeklyTime &time)
{
    return !firstTime.isEmpty() && model::minuteOfDay(firstTime) == time.minute
               ? action
               : QString(action + u'-' + time.clock(u"HHmm"));
}

} // namespace

QMap<QString, QString> scheduleActions(const model::Schedule &schedule)
{
    const model::Term term = model::Term::of(schedule);
    QMap<QString, QString> actions;
    for (const WeeklyTime &time : weeklyTimes(schedule, &model::SchedulePeriod::start))
        addStarts(actions, actionKey(u"start"_s, schedule.start, time), time, term);
    for (const WeeklyTime &time : weeklyTimes(schedule, &model::SchedulePeriod::stop))
        actions.insert(actionKey(u"stop"_s, schedule.stop, time), time.weekly());
    return actions;
}

bool isPlainAction(const QString &key)
{
    return !key.contains(u'-');
}

std::optional<model::Schedule> weeklyScheduleOf(const QMap<QString, QString> &actions)
{
    static const QRegularExpression cron(
        uR"(\Acron\((\d+) (\d+) (?:\? \S+ (\*|[A-Z,]+) \S+|([\d,]+) (\d+) \? (\d+)\S*)\)\z)"_s);
    model::Schedule schedule;
    for (const auto &[key, expression] : actions.asKeyValueRange()) {
        const QRegularExpressionMatch match = cron.match(expression);
        if (!match.hasMatch())
            return std::nullopt;
        model::SchedulePeriod &period = schedule.periods.emplaceBack();
        (key.startsWith("start"_L1) ? period.start : period.stop) =
            match.captured(2) + u':' + match.captured(1);
        period.days = match.captured(3).toLower().remove(u'*').split(u',', Qt::SkipEmptyParts);
        for (const QString &day : match.captured(4).split(u',', Qt::SkipEmptyParts)) {
            const QDate date(match.captured(6).toInt(), match.captured(5).toInt(), day.toInt());
            period.days.append(model::weekdays().value(date.dayOfWeek() - 1));
        }
    }
    return schedule;
}

QString stopsEntry(const model::Schedule &schedule)
{
    QStringList times;
    for (const WeeklyTime &time : weeklyTimes(schedule, &model::SchedulePeriod::stop))
        times.append(time.clock(u"HH:mm") + u'@' +
                     (time.days.isEmpty() ? model::weekdays() : time.days).join(u'+'));
    return times.isEmpty()
               ? QString()
               : u"%1%2 %3"_s.arg(stopsPrefix, model::primaryZoneName(schedule.timeZone), times.join(u' '));
}

model::Schedule recordedSchedule(const std::function<QString(const QString &key)> &valueOf)
{
    const auto text = [&](const QString &key) {
        const QString value = valueOf(key);
        return value == unsetValue ? QString() : value;
    };
    model::Schedule schedule{.start = text(u"start"_s),
                             .stop = text(u"stop"_s),
                             .days = entriesOfListValue(text(u"days"_s)),
                             .timeZone = text(u"time_zone"_s),
                             .firstDay = text(u"first_day"_s),
                             .lastDay = text(u"last_day"_s),
                             .daysOff = entriesOfListValue(text(u"days_off"_s))};
    for (const QString &period : entriesOfListValue(text(u"periods"_s)))
        schedule.periods.append(model::SchedulePeriod::fromText(period));
    return schedule;
}

} // namespace csis::aws
