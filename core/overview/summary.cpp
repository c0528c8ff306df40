// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/summary.h"

#include "core/overview/savings.h"

#include <QTimeZone>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

Totals totalsOf(const QList<DeployedRow> &rows)
{
    Totals totals;
    double hourly = 0;
    bool isPriced = true;
    for (const DeployedRow &row : rows) {
        if (row.isInstance()) {
            ++totals.instances;
            totals.running += int(row.isRunning());
            totals.unknown += int(row.state.isEmpty() || row.state == "unknown"_L1);
            hourly += row.isRunning() ? row.hourly.value_or(0) : 0;
            isPriced &= !row.isRunning() || row.hourly.has_value();
        }
        if (row.state == "missing"_L1 || row.state == "terminated"_L1 ||
            !(row.isInstance() || row.isVolume()))
            continue;
        isPriced &= row.monthly.has_value();
        if (row.isVolume() && row.monthly)
            hourly += row.monthly->monthly / cost::hoursPerMonth;
        for (const cost::CostLine &line :
             row.isInstance() && row.monthly ? row.monthly->lines : QList<cost::CostLine>())
            hourly +=
                line.meter == cost::Meter::Volume ? line.monthly().value_or(0) / cost::hoursPerMonth : 0;
    }
    if (isPriced && totals.unknown == 0)
        totals.hourly = hourly;
    return totals;
}

QTime timeOfDay(const QString &text)
{
    return {text.section(u':', 0, 0).toInt(), text.section(u':', 1).toInt()};
}

} // namespace

QJsonObject Totals::toJson() const
{
    constexpr double precision = 1e6;
    return {{u"instances"_s, instances},
            {u"running"_s, running},
            {u"unknown"_s, unknown},
            {u"hourly"_s, hourly ? QJsonValue(std::round(*hourly * precision) / precision) : QJsonValue()}};
}

const DeployedRow *Summary::row(const model::ItemRef &item) const
{
    const auto found = std::ranges::find(rows, item, &DeployedRow::item);
    return found == rows.end() ? nullptr : &*found;
}

const Attention *Summary::attentionOf(const model::ItemRef &item) const
{
    const auto found =
        std::ranges::find_if(attention, [&](const Attention &one) { return one.isAbout(item); });
    return found == attention.end() ? nullptr : &*found;
}

Summary summarize(Facts facts)
{
    Summary summary{std::move(facts)};
    summary.rows = deployedRows(summary.facts);
    summary.totals = totalsOf(summary.rows);
    summary.attention = findAttention(summary.facts, summary.rows) + findSavings(summary.facts, summary.rows);
    std::ranges::stable_sort(summary.attention, {}, &Attention::level);
    summary.switchSteps = switchSteps(summary.facts);
    return summary;
}

QDateTime nextStop(const model::Schedule &schedule, const QDateTime &now)
{
    const QTimeZone zone(schedule.timeZone.toUtf8());
    if (schedule.stop.isEmpty() || !zone.isValid())
        return {};
    const QTime time = timeOfDay(schedule.stop);
    // A stop after midnight belongs to the day of its start.
    const int daysLater = !schedule.start.isEmpty() && time < timeOfDay(schedule.start) ? 1 : 0;
    const QStringList &week = model::weekdays();
    for (int days = -1; days <= week.size(); ++days) {
        const QDate day = now.toTimeZone(zone).date().addDays(days);
        QDateTime stop(day.addDays(daysLater), time, zone);
        if (stop > now && (schedule.days.isEmpty() || schedule.days.contains(week.at(day.dayOfWeek() - 1))))
            return stop;
    }
    return {};
}

} // namespace csis::overview
