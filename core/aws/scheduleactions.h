// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/schedule.h"

#include <QMap>

// Turns a schedule into the cron expressions of EventBridge Scheduler, and into its record in meta-state.
namespace csis::aws {

/// By the key of the resource in the instance module. `start` and `stop` are those of the first period. Other
/// keys add the time or the dates, as in `stop-1200` and `start-2027-03`.
///
/// The result does not depend on today's date, so that time alone never changes a plan. That rules out
/// StartDate, which AWS rejects once it is in the past.
QMap<QString, QString> scheduleActions(const model::Schedule &schedule);

/// Modules from before periods and dates accept only these keys.
bool isPlainAction(const QString &key);

/// The inverse, without the dates and the zone. Nothing if an expression is not one of ours.
std::optional<model::Schedule> weeklyScheduleOf(const QMap<QString, QString> &actions);

/// The line of a declaration from which the instance warns of its stops; empty if there are none.
QString stopsEntry(const model::Schedule &schedule);
inline constexpr QLatin1StringView stopsPrefix{"stops "};

/// `valueOf` returns a tracked setting by its key below `schedule`.
model::Schedule recordedSchedule(const std::function<QString(const QString &key)> &valueOf);

} // namespace csis::aws
