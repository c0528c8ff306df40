// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"

#include <QDate>

#include <optional>

namespace csis::model {

/// A start and a stop on some days of the week. Either can be missing.
struct SchedulePeriod
{
    QString start = {}; ///< "08:00"
    QString stop = {};
    QStringList days = {}; ///< of the start; empty: every day

    bool stopsNextDay() const;
    /// `day` is 0 for Monday.
    bool isOn(int day) const;
    /// As in "08:00-12:00 mon+wed", for meta-state.
    QString text() const;
    static SchedulePeriod fromText(const QString &text);

    friend bool operator==(const SchedulePeriod &, const SchedulePeriod &) = default;
};

/// An entry of `days_off`. It includes both ends.
struct DayRange
{
    QDate first;
    QDate last;

    /// Reads "2027-03-29" or "2027-03-29..2027-04-09". The ends may be in the wrong order.
    static std::optional<DayRange> parse(const QString &text);
    QString text() const;
    bool contains(QDate day) const { return first <= day && day <= last; }
};

/// The `schedule` key of an instance. core/model/timetable.h works out when it acts.
struct Schedule
{
    /// These three are only the first period, and can all be empty. Use allPeriods() to read them.
    QString start;
    QString stop;
    QStringList days; ///< also for the entries of `periods` that have none
    QString timeZone;
    QList<SchedulePeriod> periods = {};
    QString firstDay = {}; ///< "2027-02-01"; the dates limit only the starts
    QString lastDay = {};
    QStringList daysOff = {};

    QList<SchedulePeriod> allPeriods() const;
    bool hasStart() const;
    bool hasStop() const;
    bool hasDates() const { return !firstDay.isEmpty() || !lastDay.isEmpty() || !daysOff.isEmpty(); }
    /// It has one period and no dates.
    bool isPlain() const { return periods.isEmpty() && !hasDates(); }

    friend bool operator==(const Schedule &, const Schedule &) = default;
};

/// Each period and each month with dates takes resources in AWS, so validation limits both.
inline constexpr qsizetype mostSchedulePeriods = 8;
inline constexpr int mostScheduleYears = 2;

/// The values of `days`, from Monday.
const QStringList &weekdays();
/// Of a time such as "8:30".
int minuteOfDay(const QString &time);
/// Invalid unless it is written as 2027-02-01, and is in the years 2020 to 2079.
QDate scheduleDate(const QString &text);
/// Why DayRange::parse() rejects it, or nothing.
QString checkDayRange(const QString &instance, const QString &text);

const schema::Kind &scheduleKind();

} // namespace csis::model
