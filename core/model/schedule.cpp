// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/schedule.h"

#include "core/model/describecommon.h"
#include "core/model/shorthands.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

QString checkTimeOfDay(const QString &name, const QString &value)
{
    static const QRegularExpression time(uR"(\A([01]?[0-9]|2[0-3]):[0-5][0-9]\z)"_s);
    if (time.match(value).hasMatch())
        return {};
    return Say::tr(
               "instance '%1': '%2' is not a time of day; write hours and minutes, such as \"19:00\" or 7pm")
        .arg(name, value);
}

QString checkScheduleDate(const QString &name, const QString &value)
{
    if (scheduleDate(value).isValid())
        return {};
    static const QRegularExpression yearLast(uR"(\A(\d\d?)[-./](\d\d?)[-./](\d{4})\z)"_s);
    const QRegularExpressionMatch match = yearLast.match(value);
    const auto reading = [&](int month, int day) {
        return QDate(match.captured(3).toInt(), match.captured(month).toInt(), match.captured(day).toInt())
            .toString(Qt::ISODate);
    };
    QStringList readings{reading(1, 2), reading(2, 1)};
    readings.removeAll(QString());
    readings.removeDuplicates();
    if (readings.size() == 2)
        return Say::tr("instance '%1': '%2' can mean two dates; write %3 or %4")
            .arg(name, value, readings[0], readings[1]);
    return Say::tr("instance '%1': '%2' is not a date from 2020 to 2079 with year, month and day, such as %3")
        .arg(name, value, readings.value(0, u"2027-02-15"_s));
}

QStringList endsOfRange(const QString &text)
{
    static const QRegularExpression separator(uR"(\s*(?:\.\.|\x{2013})\s*|\s+(?:to|-)\s+)"_s);
    return text.trimmed().split(separator);
}

// The times and days become a cron expression, so an encrypted value could not stay encrypted.
template<class T> Describe<T> &describePeriod(Describe<T> &kind, const QString &daysDoc)
{
    return kind
        .add(&T::start, {.name = u"start"_s,
                         .mayBeEncrypted = false,
                         .doc = Say::tr("Time of day to start it, such as \"08:00\"."),
                         .check = checkTimeOfDay,
                         .shorthand = timeShorthand(),
                         .form = {Say::tr("Start at"), Section::General, 0, {}, Control::TimeOfDay}})
        .add(&T::stop, {.name = u"stop"_s,
                        .mayBeEncrypted = false,
                        .doc = Say::tr("Time of day to stop it. A time before `start` means the next day."),
                        .check = checkTimeOfDay,
                        .shorthand = timeShorthand(),
                        .form = {Say::tr("Stop at"), Section::General, 0, {}, Control::TimeOfDay}})
        .add(&T::days, {.name = u"days"_s,
                        .type = FieldType::TextList,
                        .choices = weekdays(),
                        .mayBeEncrypted = false,
                        .doc = daysDoc,
                        .shorthand = daysShorthand(),
                        .form = {Say::tr("Days"), Section::General, 0, {}, Control::Weekdays}});
}

const Kind &schedulePeriodKind()
{
    static const Kind kind = [] {
        Describe<SchedulePeriod> period({.key = u"periods"_s,
                                         .singular = Say::tr("period"),
                                         .doc = Say::tr("A further start and stop of a schedule.")});
        return describePeriod(period, Say::tr("Days of the week; by default those of the schedule.")).done();
    }();
    return kind;
}

} // namespace

int minuteOfDay(const QString &time)
{
    return (time.section(u':', 0, 0).toInt() * 60) + time.section(u':', 1).toInt();
}

QDate scheduleDate(const QString &text)
{
    static const QRegularExpression form(uR"(\A20[2-7][0-9]-[0-9]{2}-[0-9]{2}\z)"_s);
    return form.match(text).hasMatch() ? QDate::fromString(text, Qt::ISODate) : QDate();
}

QString checkDayRange(const QString &instance, const QString &text)
{
    const QStringList ends = endsOfRange(text);
    for (const QString &end : ends.size() > 2 ? QStringList{text} : ends) {
        if (QString problem = checkScheduleDate(instance, end); !problem.isEmpty())
            return problem;
    }
    return {};
}

bool SchedulePeriod::stopsNextDay() const
{
    return !stop.isEmpty() && minuteOfDay(stop) < minuteOfDay(start);
}

bool SchedulePeriod::isOn(int day) const
{
    return days.isEmpty() || days.contains(weekdays().at(day));
}

QString SchedulePeriod::text() const
{
    const auto padded = [](const QString &time) {
        return time.isEmpty() ? time : time.rightJustified(5, u'0');
    };
    QStringList ordered = weekdays();
    ordered.removeIf([&](const QString &day) { return !days.contains(day); });
    return u"%1-%2 %3"_s.arg(padded(start), padded(stop), ordered.join(u'+')).trimmed();
}

SchedulePeriod SchedulePeriod::fromText(const QString &text)
{
    const QString times = text.section(u' ', 0, 0);
    return {times.section(u'-', 0, 0), times.section(u'-', 1),
            text.section(u' ', 1).split(u'+', Qt::SkipEmptyParts)};
}

std::optional<DayRange> DayRange::parse(const QString &text)
{
    const QStringList ends = endsOfRange(text);
    const DayRange range{scheduleDate(ends.first()), scheduleDate(ends.last())};
    return ends.size() <= 2 && range.first.isValid() && range.last.isValid() ? std::optional(range)
                                                                             : std::nullopt;
}

QString DayRange::text() const
{
    return first == last ? first.toString(Qt::ISODate)
                         : u"%1..%2"_s.arg(first.toString(Qt::ISODate), last.toString(Qt::ISODate));
}

QList<SchedulePeriod> Schedule::allPeriods() const
{
    QList<SchedulePeriod> all;
    if (!start.isEmpty() || !stop.isEmpty())
        all.append({start, stop, days});
    for (const SchedulePeriod &period : periods)
        all.append({period.start, period.stop, period.days.isEmpty() ? days : period.days});
    return all;
}

bool Schedule::hasStart() const
{
    return !std::ranges::all_of(allPeriods(), &QString::isEmpty, &SchedulePeriod::start);
}

bool Schedule::hasStop() const
{
    return !std::ranges::all_of(allPeriods(), &QString::isEmpty, &SchedulePeriod::stop);
}

const QStringList &weekdays()
{
    static const QStringList days{u"mon"_s, u"tue"_s, u"wed"_s, u"thu"_s, u"fri"_s, u"sat"_s, u"sun"_s};
    return days;
}

const Kind &scheduleKind()
{
    static const Kind kind = [] {
        Describe<Schedule> schedule({.key = u"schedule"_s,
                                     .singular = Say::tr("schedule"),
                                     .doc = Say::tr("When AWS starts and stops the instance.")});
        return describePeriod(schedule, Say::tr("Days of the week, from mon to sun; by default every day."))
            .add(&Schedule::timeZone,
                 {.name = u"time_zone"_s,
                  .required = true,
                  .doc = Say::tr("IANA time zone, such as Europe/Berlin or UTC."),
                  .synonyms = {u"tz"_s, u"zone"_s},
                  .form = {Say::tr("Time zone"), Section::General, 0, {}, Control::TimeZone}})
            .object(
                &Schedule::periods,
                {.name = u"periods"_s,
                 .type = FieldType::ObjectList,
                 .doc = Say::tr("Further periods, each with `start`, `stop` and `days`. A schedule has at "
                                "most 8 periods, which must not overlap."),
                 .synonyms = {u"times"_s, u"sessions"_s, u"slots"_s},
                 .form = {Say::tr("More periods"), Section::General}},
                schedulePeriodKind)
            .add(&Schedule::firstDay,
                 {.name = u"first_day"_s,
                  .mayBeEncrypted = false,
                  .doc = Say::tr("The first date on which it is started, such as 2027-02-15."),
                  .check = checkScheduleDate,
                  .synonyms = {u"from"_s, u"start_date"_s, u"begin"_s},
                  .form = {Say::tr("First day"), Section::General, 0, {}, Control::Date}})
            .add(&Schedule::lastDay,
                 {.name = u"last_day"_s,
                  .mayBeEncrypted = false,
                  .doc = Say::tr("The last date on which it is started, such as 2027-05-28. The stops go on "
                                 "afterward."),
                  .check = checkScheduleDate,
                  .synonyms = {u"until"_s, u"end_date"_s, u"end"_s},
                  .form = {Say::tr("Last day"), Section::General, 0, {}, Control::Date}})
            .add(&Schedule::daysOff,
                 {.name = u"days_off"_s,
                  .type = FieldType::TextList,
                  .mayBeEncrypted = false,
                  .doc = Say::tr("Dates on which it is not started, such as 2027-05-06, or ranges such as "
                                 "2027-03-29..2027-04-09."),
                  .synonyms = {u"holidays"_s, u"except"_s, u"skip"_s, u"exclude"_s},
                  .form = {Say::tr("Days off"), Section::General, 0, {}, Control::Date}})
            .done();
    }();
    return kind;
}

} // namespace csis::model
