// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/schedulerules.h"

#include "core/aws/scheduleactions.h"
#include "core/model/timetable.h"
#include "core/model/timezones.h"
#include "core/pending/rowtext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

constexpr int minutesInDay = 24 * 60;
constexpr int minutesInWeek = 7 * minutesInDay;

/// The minutes of the week at which a period starts, or stops.
QList<int> minutesOfWeek(const model::SchedulePeriod &period, bool ofStops)
{
    const QString &time = ofStops ? period.stop : period.start;
    QList<int> minutes;
    for (int day = 0; !time.isEmpty() && day < model::weekdays().size(); ++day) {
        if (period.isOn(day))
            minutes.append(((day + int(ofStops && period.stopsNextDay())) * minutesInDay) +
                           model::minuteOfDay(time));
    }
    return minutes;
}

// A start and a stop in the same minute count too, because AWS carries them out in any order.
bool interrupts(const model::SchedulePeriod &other, const model::SchedulePeriod &period)
{
    const int length =
        period.stop.isEmpty()
            ? 0
            : (model::minuteOfDay(period.stop) - model::minuteOfDay(period.start) + minutesInDay) %
                  minutesInDay;
    return std::ranges::any_of(minutesOfWeek(period, false), [&](int start) {
        const auto within = [start](int minutes) {
            return [=](int time) { return (time - start + minutesInWeek) % minutesInWeek <= minutes; };
        };
        return std::ranges::any_of(minutesOfWeek(other, false), within(length)) ||
               std::ranges::any_of(minutesOfWeek(other, true), within(std::max(length - 1, 0)));
    });
}

/// Validates the schedule of one instance.
class ScheduleCheck
{
public:
    ScheduleCheck(Findings &findings, const model::Instance &instance, const model::Schedule &schedule)
        : m_findings(findings), m_instance(instance), m_schedule(schedule),
          m_node(instance.node.find(u"schedule"))
    {
    }

    void run()
    {
        const model::SchedulePeriod first{m_schedule.start, m_schedule.stop, m_schedule.days};
        if (m_schedule.periods.isEmpty() || !first.start.isEmpty() || !first.stop.isEmpty())
            checkTimes(first, {});
        checkDays(first, m_node);
        for (qsizetype i = 0; i < m_schedule.periods.size(); ++i) {
            checkTimes(m_schedule.periods[i], entry(u"periods", i));
            checkDays(m_schedule.periods[i], entry(u"periods", i));
        }
        if (m_isValid)
            checkOverlaps();
        checkDaysOff();
        checkTerm();
        checkZone();
    }

private:
    yaml::Node entry(QStringView list, qsizetype index) const
    {
        return m_node.find(list).items().value(index, m_node.find(list));
    }

    // Without a node, at the key `schedule`.
    Diagnostic &add(const yaml::Node &node, const QString &problem)
    {
        m_isValid = false;
        const QString message = RuleText::tr("instance '%1': %2").arg(m_instance.name, problem);
        return node.isMissing() ? m_findings.add(m_instance.ref(), u"schedule"_s, message)
                                : m_findings.add(m_instance, node, message);
    }

    void checkTimes(const model::SchedulePeriod &period, const yaml::Node &node)
    {
        for (const QString &time : {period.start, period.stop}) // the schema reports a wrong one
            m_isValid &= time.isEmpty() || QTime::fromString(time, u"H:mm").isValid();
        if (period.start.rightJustified(5, u'0') == period.stop.rightJustified(5, u'0') &&
            (period.start.isEmpty() == period.stop.isEmpty()))
            add(node, node.isMissing()
                          ? RuleText::tr("a schedule needs `start`, `stop`, or both with different times")
                          : RuleText::tr("a period needs `start`, `stop`, or both with different times"));
    }

    void checkDays(const model::SchedulePeriod &period, const yaml::Node &node)
    {
        const yaml::Node days = node.find(u"days");
        for (const QString &day : period.days) {
            if (!model::weekdays().contains(day))
                add(days, RuleText::tr("'%1' is not a day; use %2, or a range such as mon-fri")
                              .arg(day, model::weekdays().join(u", "_s)));
        }
        if (period.days.isEmpty() && days.isSequence())
            add(days, RuleText::tr("`days` is empty; name a day, or remove the key for every day"));
    }

    void checkOverlaps()
    {
        const QList<model::SchedulePeriod> all = m_schedule.allPeriods();
        if (all.size() > model::mostSchedulePeriods) {
            add(m_node.find(u"periods"),
                RuleText::tr("the schedule has %1 periods, but the limit is %2; join some of them")
                    .arg(all.size())
                    .arg(model::mostSchedulePeriods));
            return;
        }
        const auto words = [](const model::SchedulePeriod &period) {
            return pending::RowText::schedule({period.start, period.stop, period.days, {}});
        };
        for (qsizetype later = 1; later < all.size(); ++later) {
            const auto earlier =
                std::ranges::find_if(all.cbegin(), all.cbegin() + later, [&](const auto &one) {
                    return interrupts(one, all[later]) || interrupts(all[later], one);
                });
            if (earlier != all.cbegin() + later)
                add(entry(u"periods", later - (all.size() - m_schedule.periods.size())),
                    RuleText::tr("the periods '%1' and '%2' overlap or touch; join them, or leave a gap")
                        .arg(words(*earlier), words(all[later])));
        }
    }

    void checkDaysOff()
    {
        const model::Term term = model::Term::of(m_schedule);
        for (qsizetype i = 0; i < m_schedule.daysOff.size(); ++i) {
            const QString &text = m_schedule.daysOff[i];
            const yaml::Node node = entry(u"days_off", i);
            const std::optional<model::DayRange> range = model::DayRange::parse(text);
            if (!range) {
                m_isValid = false;
                m_findings.add(m_instance, node, model::checkDayRange(m_instance.name, text));
            } else if (range->last < range->first) {
                add(node,
                    RuleText::tr("the days off '%1' end before they begin; write the earlier date first")
                        .arg(text));
            } else if (range->last < term.first || (term.last.isValid() && term.last < range->first)) {
                add(node,
                    RuleText::tr("the days off '%1' are outside `first_day` and `last_day`, so they have "
                                 "no effect; check the year, or remove them")
                        .arg(text))
                    .severity = Severity::Warning;
            }
        }
    }

    void checkTerm()
    {
        const model::Term term = model::Term::of(m_schedule);
        const model::DayRange span = term.span();
        if (!span.first.isValid())
            return;
        if (term.last.isValid() && term.last < term.first)
            add(m_node.find(u"last_day"),
                RuleText::tr("`last_day` is before `first_day`; correct one of them"));
        else if (span.last > span.first.addYears(model::mostScheduleYears))
            add({},
                RuleText::tr("the schedule's dates reach from %1 to %2, but the limit is %3 years; remove "
                             "those that have passed, or add the later ones later")
                    .arg(span.first.toString(Qt::ISODate), span.last.toString(Qt::ISODate))
                    .arg(model::mostScheduleYears));
        else if (m_isValid && !m_schedule.hasStart())
            add({},
                RuleText::tr("the schedule's dates have no effect, because they limit only the starts; add "
                             "a `start`, or remove them"))
                .severity = Severity::Warning;
        else if (m_isValid && aws::scheduleActions(m_schedule).keys().filter(u"start").isEmpty())
            add({}, RuleText::tr("the schedule's dates leave no day on which it starts; check `first_day`, "
                                 "`last_day` and `days_off`"));
    }

    void checkZone()
    {
        const QString &zone = m_schedule.timeZone;
        if (zone.isEmpty() || model::isKnownTimeZone(zone))
            return;
        const QString joined = QString(zone).replace(u' ', u'_');
        add(m_node.find(u"time_zone"),
            RuleText::tr("'%1' is not a known time zone; use an IANA name such as %2")
                .arg(zone, model::isKnownTimeZone(joined) ? joined : u"Europe/Berlin"_s))
            .severity = model::isPossibleTimeZone(zone) ? Severity::Warning : Severity::Error;
    }

    Findings &m_findings;
    const model::Instance &m_instance;
    const model::Schedule &m_schedule;
    yaml::Node m_node;
    bool m_isValid = true;
};

} // namespace

void checkSchedules(const Subject &subject, Findings &findings)
{
    for (const model::Instance &instance : subject.configuration.instances) {
        if (instance.schedule)
            ScheduleCheck(findings, instance, *instance.schedule).run();
    }
}

} // namespace csis::rules
