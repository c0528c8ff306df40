// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/schedule.h"

#include "core/model/describecommon.h"
#include "core/model/shorthands.h"

#include <QRegularExpression>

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

} // namespace

const QStringList &weekdays()
{
    static const QStringList days{u"mon"_s, u"tue"_s, u"wed"_s, u"thu"_s, u"fri"_s, u"sat"_s, u"sun"_s};
    return days;
}

// The times and days become a cron expression, so an encrypted value could not stay encrypted.
const Kind &scheduleKind()
{
    static const Kind kind =
        Describe<Schedule>({.key = u"schedule"_s,
                            .singular = Say::tr("schedule"),
                            .doc = Say::tr("When AWS starts and stops the instance.")})
            .add(&Schedule::start,
                 {.name = u"start"_s,
                  .mayBeEncrypted = false,
                  .doc = Say::tr("Time of day to start it, such as \"08:00\"."),
                  .check = checkTimeOfDay,
                  .shorthand = timeShorthand(),
                  .form = {Say::tr("Start at"), Section::General, 0, {}, Control::TimeOfDay}})
            .add(&Schedule::stop,
                 {.name = u"stop"_s,
                  .mayBeEncrypted = false,
                  .doc = Say::tr("Time of day to stop it. A time before `start` means the next day."),
                  .check = checkTimeOfDay,
                  .shorthand = timeShorthand(),
                  .form = {Say::tr("Stop at"), Section::General, 0, {}, Control::TimeOfDay}})
            .add(&Schedule::days, {.name = u"days"_s,
                                   .type = FieldType::TextList,
                                   .choices = weekdays(),
                                   .mayBeEncrypted = false,
                                   .doc = Say::tr("Days of the week, from mon to sun; by default every day."),
                                   .shorthand = daysShorthand(),
                                   .form = {Say::tr("Days"), Section::General, 0, {}, Control::Weekdays}})
            .add(&Schedule::timeZone,
                 {.name = u"time_zone"_s,
                  .required = true,
                  .doc = Say::tr("IANA time zone, such as Europe/Berlin or UTC."),
                  .synonyms = {u"tz"_s, u"zone"_s},
                  .form = {Say::tr("Time zone"), Section::General, 0, {}, Control::TimeZone}})
            .done();
    return kind;
}

} // namespace csis::model
