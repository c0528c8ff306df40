// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/timetable.h"

#include "core/model/timezones.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

constexpr int daysInWeek = 7;
// A weekly time can be skipped once, when the clocks change.
constexpr int longestPause = (2 * daysInWeek) + 1;

/// The starts and stops of a schedule, day by day.
class Timetable
{
public:
    enum class Action { Start, Stop };
    struct Event
    {
        QDateTime time;
        Action action;
    };

    explicit Timetable(const Schedule &schedule)
        : m_periods(schedule.allPeriods()), m_term(Term::of(schedule)), m_zone(timeZoneOf(schedule.timeZone))
    {
    }

    /// Invalid if the zone is.
    QDate dayOf(const QDateTime &time) const
    {
        return m_zone.isValid() ? time.toTimeZone(m_zone).date() : QDate();
    }

    /// In the order of their times.
    QList<Event> eventsOn(QDate day) const
    {
        QList<Event> events;
        const auto add = [&](const QString &text, Action action) {
            const QTime time = QTime(0, 0).addSecs(60 * minuteOfDay(text));
            if (const QDateTime when(day, time, m_zone); when.time() == time)
                events.append({when, action});
        };
        for (const SchedulePeriod &period : m_periods) {
            if (!period.start.isEmpty() && period.isOn(day.dayOfWeek() - 1) && m_term.allows(day))
                add(period.start, Action::Start);
            if (!period.stop.isEmpty() &&
                period.isOn(day.addDays(period.stopsNextDay() ? -1 : 0).dayOfWeek() - 1))
                add(period.stop, Action::Stop);
        }
        std::ranges::stable_sort(events, {}, &Event::time);
        return events;
    }

    QDateTime next(Action action, const QDateTime &now) const
    {
        QDate day = dayOf(now);
        if (!day.isValid())
            return {};
        QDate end = day;
        if (action == Action::Start) {
            day = std::max(day, m_term.first);
            end = m_term.last.isValid() ? m_term.last : std::max(day, m_term.span().last);
        }
        for (end = end.addDays(longestPause); day <= end; day = day.addDays(1)) {
            for (const Event &event : eventsOn(day)) {
                if (event.action == action && event.time > now)
                    return event.time;
            }
        }
        return {};
    }

    QDateTime lastStart(const QDateTime &now) const
    {
        QDate day = dayOf(now);
        if (!day.isValid())
            return {};
        day = m_term.last.isValid() ? std::min(day, m_term.last) : day;
        const QDate earliest = m_term.span().first;
        const QDate end = (earliest.isValid() ? std::min(day, earliest) : day).addDays(-longestPause);
        for (; day >= end; day = day.addDays(-1)) {
            const QList<Event> events = eventsOn(day);
            for (auto event = events.crbegin(); event != events.crend(); ++event) {
                if (event->action == Action::Start && event->time <= now)
                    return event->time;
            }
        }
        return {};
    }

    bool isOn(const QDateTime &now) const
    {
        const QDateTime start = lastStart(now);
        const QDateTime stop = next(Action::Stop, start);
        return start.isValid() && (!stop.isValid() || stop > now);
    }

private:
    QList<SchedulePeriod> m_periods;
    Term m_term;
    QTimeZone m_zone;
};

} // namespace

Term Term::of(const Schedule &schedule)
{
    Term term{scheduleDate(schedule.firstDay), scheduleDate(schedule.lastDay), {}};
    for (const QString &text : schedule.daysOff) {
        if (const std::optional<DayRange> range = DayRange::parse(text))
            term.daysOff.append(*range);
    }
    return term;
}

bool Term::allows(QDate day) const
{
    return (!first.isValid() || first <= day) && (!last.isValid() || day <= last) &&
           std::ranges::none_of(daysOff, [day](const DayRange &range) { return range.contains(day); });
}

DayRange Term::span() const
{
    QList<QDate> dates{first, last};
    for (const DayRange &range : daysOff)
        dates << range.first << range.last;
    dates.removeAll(QDate());
    return dates.isEmpty() ? DayRange() : DayRange{std::ranges::min(dates), std::ranges::max(dates)};
}

bool isScheduledOn(const Schedule &schedule, const QDateTime &now)
{
    return Timetable(schedule).isOn(now);
}

QDateTime lastStart(const Schedule &schedule, const QDateTime &now)
{
    return Timetable(schedule).lastStart(now);
}

QDateTime nextStart(const Schedule &schedule, const QDateTime &now)
{
    return Timetable(schedule).next(Timetable::Action::Start, now);
}

QDateTime nextStop(const Schedule &schedule, const QDateTime &now)
{
    return Timetable(schedule).next(Timetable::Action::Stop, now);
}

double scheduledHours(const Schedule &schedule, const QDateTime &from, const QDateTime &until)
{
    constexpr double secondsInHour = 3600;
    const Timetable timetable(schedule);
    if (!timetable.dayOf(from).isValid() || until <= from)
        return 0;
    bool isOn = timetable.isOn(from);
    QDateTime since = from;
    qint64 seconds = 0;
    for (QDate day = timetable.dayOf(from), end = timetable.dayOf(until); day <= end; day = day.addDays(1)) {
        for (const Timetable::Event &event : timetable.eventsOn(day)) {
            if (event.time <= from || event.time > until)
                continue;
            seconds += isOn ? since.secsTo(event.time) : 0;
            since = event.time;
            isOn = event.action == Timetable::Action::Start;
        }
    }
    return double(seconds + (isOn ? since.secsTo(until) : 0)) / secondsInHour;
}

double weeklyHours(const Schedule &schedule)
{
    const QDateTime from = QDateTime::fromSecsSinceEpoch(1'800'000'000, QTimeZone::UTC); // any week will do
    return scheduledHours({{}, {}, {}, u"UTC"_s, schedule.allPeriods()}, from, from.addDays(daysInWeek));
}

} // namespace csis::model
