// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/schedule.h"

#include <QDateTime>

// When a schedule acts. As in EventBridge Scheduler, a time that the clocks skip in spring does not occur,
// and one that they repeat in fall occurs once. A schedule in a zone that this computer lacks never acts.
namespace csis::model {

/// The dates on which a schedule may start its instance. An invalid date leaves that end open.
struct Term
{
    QDate first;
    QDate last;
    QList<DayRange> daysOff;

    static Term of(const Schedule &schedule);
    bool allows(QDate day) const;
    /// From the earliest to the latest date that it names; invalid if it names none.
    DayRange span() const;
};

/// Whether a start has fired, and no stop since.
bool isScheduledOn(const Schedule &schedule, const QDateTime &now);
/// The latest start up to and including `now`. Like the next two, it is invalid if there is none.
QDateTime lastStart(const Schedule &schedule, const QDateTime &now);
QDateTime nextStart(const Schedule &schedule, const QDateTime &now);
/// The stops also fire outside the term and on days off.
QDateTime nextStop(const Schedule &schedule, const QDateTime &now);
/// For how long isScheduledOn() is true between the two.
double scheduledHours(const Schedule &schedule, const QDateTime &from, const QDateTime &until);
/// The same for a week of the term without days off, from 0 to 168.
double weeklyHours(const Schedule &schedule);

} // namespace csis::model
