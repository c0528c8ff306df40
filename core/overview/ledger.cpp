// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/ledger.h"

#include "core/base/csv.h"
#include "core/model/timetable.h"
#include "core/overview/usageestimator.h"

#include <QTimeZone>

#include <algorithm>
#include <cmath>
#include <numeric>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

/// Continues what is deployed to the end of the month.
class CostForecast
{
public:
    explicit CostForecast(QDateTime now)
        : m_now(std::move(now)), m_shares(BillingMonth::earlier(m_now.date()).shares({m_now}))
    {
    }

    /// `row` is null unless it is a deployed instance or storage.
    DailyCosts of(const ItemUsage &usage, const DeployedRow *row)
    {
        if (row && (row->state == "missing"_L1 || row->state == "terminated"_L1))
            return {};
        const HoursByDay running = row && row->isInstance() ? runningHours(*row, usage) : HoursByDay();
        const double hourly = row ? row->hourly.value_or(0) : 0;
        DailyCosts days;
        for (const auto &[day, share] : m_shares.asKeyValueRange()) {
            if (const double dollars = (usage.monthlyAtRest * share) + (running.value(day) * hourly);
                dollars > 0)
                days.insert(day, dollars);
        }
        return days;
    }

private:
    using HoursByDay = QMap<QDate, double>;

    HoursByDay runningHours(const DeployedRow &row, const ItemUsage &usage)
    {
        constexpr double hoursPerDay = 24;
        constexpr double nearlyAlways = 0.9;
        const auto recentlyScheduled = [&] {
            const QDateTime first = m_now.addSecs(-qint64(usage.recentSpan * secondsPerHour));
            return row.schedule ? model::scheduledHours(*row.schedule, first, m_now) : 0;
        };
        HoursByDay hours = row.schedule ? scheduledHours(*row.schedule) : HoursByDay();
        double share = 1;
        if (hours.isEmpty()) {
            for (const auto &[day, part] : m_shares.asKeyValueRange())
                hours.insert(day, part * day.daysInMonth() * hoursPerDay);
            const bool isNeverStopped = !row.schedule && row.idleMinutes == 0 && row.isRunning() &&
                                        (usage.recentHours + 1 >= nearlyAlways * usage.recentSpan ||
                                         (row.since.isValid() && row.since < m_now.addDays(-1)));
            if (!isNeverStopped)
                share = (usage.recentHours - recentlyScheduled()) / std::max(usage.recentSpan, hoursPerDay);
        } else if (const double scheduled = row.idleMinutes > 0 ? recentlyScheduled() : 0; scheduled > 0) {
            share = usage.recentHours / scheduled;
        }
        for (double &one : hours)
            one *= std::clamp(share, 0.0, 1.0);
        return hours;
    }

    // Empty if the schedule starts nothing any more. The instances of a class share one.
    HoursByDay scheduledHours(const model::Schedule &schedule)
    {
        const auto known =
            std::ranges::find(m_schedules, schedule, &decltype(m_schedules)::value_type::first);
        if (known != m_schedules.end())
            return known->second;
        HoursByDay &hours = m_schedules.emplace_back(schedule, HoursByDay()).second;
        if (!model::nextStart(schedule, m_now).isValid() && !model::isScheduledOn(schedule, m_now))
            return hours;
        for (auto day = m_shares.keyBegin(); day != m_shares.keyEnd(); ++day) {
            const QDateTime midnight = day->startOfDay(QTimeZone::UTC);
            hours.insert(*day,
                         model::scheduledHours(schedule, std::max(midnight, m_now), midnight.addDays(1)));
        }
        return hours;
    }

    QDateTime m_now;
    QMap<QDate, double> m_shares; ///< of the month, for each day that remains
    QList<std::pair<model::Schedule, HoursByDay>> m_schedules;
};

LedgerLine ledgerLine(const Ledger &ledger, const model::ItemRef &item, const ItemUsage &usage,
                      const QList<DeployedRow> &rows, CostForecast &forecast)
{
    const auto found = std::ranges::find_if(rows, [&](const DeployedRow &one) {
        return one.isDeployed && one.item.kind == item.kind &&
               (one.item.name == item.name || one.formerName == item.name);
    });
    const DeployedRow *row = found == rows.end() ? nullptr : &*found;
    LedgerLine line{.item = row ? row->item : item, .usage = usage};
    if (row && !row->isInstance())
        line.type = row->type;
    else if (row && !ledger.isEarlierMonth)
        line.type = row->actualType.isEmpty() ? row->size : row->actualType;
    if (row && row->isVolume() && !ledger.isEarlierMonth)
        line.gibibytes = row->gibibytes;
    for (const DailyCosts &days : usage.charges) {
        for (const auto &[day, dollars] : days.asKeyValueRange())
            line.spent[day] += dollars;
    }
    if (usage.cost && !ledger.isEarlierMonth && (!row || !row->isInstance() || row->hourly)) {
        line.expected = forecast.of(usage, row);
        line.forecast = *usage.cost + sumOf(line.expected);
    }
    return line;
}

QDate dayOfReaching(const Ledger &ledger, double limit, double soFar)
{
    double total = 0;
    for (QDate day = ledger.month; day < ledger.month.addMonths(1); day = day.addDays(1)) {
        total = day == ledger.read.date() ? soFar : total + ledger.spentOn(day);
        total += ledger.expectedOn(day);
        if (total >= limit)
            return day;
    }
    return {};
}

void addTotals(Ledger &ledger)
{
    CostOutlook &outlook = ledger.outlook;
    double soFar = 0;
    double forecast = 0;
    bool hasInstance = false;
    bool knowsInstance = false;
    for (const LedgerLine &line : std::as_const(ledger.lines)) {
        soFar += line.usage.cost.value_or(0);
        forecast += line.forecast.value_or(line.usage.cost.value_or(0));
        outlook.isPartial |= !line.usage.cost || (!ledger.isEarlierMonth && !line.forecast);
        hasInstance |= line.item.kind == "instances"_L1;
        knowsInstance |= line.item.kind == "instances"_L1 && line.usage.cost;
    }
    // A total without any of the instances would mislead.
    if (hasInstance ? !knowsInstance : outlook.isPartial && soFar == 0)
        return;
    outlook.soFar = soFar;
    if (ledger.isEarlierMonth)
        return;
    outlook.forecast = forecast;
    if (outlook.limit)
        outlook.usedUp = dayOfReaching(ledger, *outlook.limit, soFar);
    if (forecast > 0) {
        const LedgerLine &largest = ledger.lines.first();
        outlook.largestItem = largest.item.name;
        outlook.largestPercent = qRound(100 * largest.forecast.value_or(0) / forecast);
    }
}

QJsonValue ledgerFigure(std::optional<double> value)
{
    constexpr double precision = 1e6;
    return value ? QJsonValue(std::round(*value * precision) / precision) : QJsonValue();
}

} // namespace

double sumOf(const DailyCosts &days)
{
    return std::accumulate(days.cbegin(), days.cend(), 0.0);
}

double Ledger::spentOn(QDate day) const
{
    return std::ranges::fold_left(
        lines, 0.0, [day](double sum, const LedgerLine &line) { return sum + line.spent.value(day); });
}

double Ledger::expectedOn(QDate day) const
{
    return std::ranges::fold_left(
        lines, 0.0, [day](double sum, const LedgerLine &line) { return sum + line.expected.value(day); });
}

QJsonObject Ledger::toJson() const
{
    QJsonArray list;
    for (const LedgerLine &line : lines)
        list.append(QJsonObject{{u"kind"_s, line.item.kind},
                                {u"name"_s, line.item.name},
                                {u"cost"_s, ledgerFigure(line.usage.cost)},
                                {u"forecast"_s, ledgerFigure(line.forecast)}});
    QJsonArray days;
    for (QDate day = month; day.isValid() && day < month.addMonths(1); day = day.addDays(1))
        days.append(
            QJsonObject{{u"date"_s, day.toString(Qt::ISODate)},
                        {u"cost"_s, outlook.soFar ? ledgerFigure(spentOn(day)) : QJsonValue()},
                        {u"expected"_s, outlook.forecast ? ledgerFigure(expectedOn(day)) : QJsonValue()}});
    return {{u"month"_s, month.toString(u"yyyy-MM")},
            {u"cost"_s, ledgerFigure(outlook.soFar)},
            {u"forecast"_s, ledgerFigure(outlook.forecast)},
            {u"partial"_s, outlook.isPartial},
            {u"budget_used_up"_s,
             outlook.usedUp.isValid() ? QJsonValue(outlook.usedUp.toString(Qt::ISODate)) : QJsonValue()},
            {u"lines"_s, list},
            {u"days"_s, days}};
}

QByteArray Ledger::toCsv() const
{
    constexpr int decimals = 6;
    QList<QStringList> rows;
    for (const LedgerLine &line : lines) {
        const QString kind = line.item.kind == "instances"_L1 || line.item.kind == "storages"_L1
                                 ? line.item.kind.chopped(1)
                                 : line.item.kind;
        if (!line.usage.cost)
            rows.append({month.toString(u"yyyy-MM"), kind, line.item.name, {}, u"unknown"_s});
        for (const auto &[meter, days] : line.usage.charges.asKeyValueRange()) {
            for (const auto &[day, dollars] : days.asKeyValueRange())
                rows.append({day.toString(Qt::ISODate), kind, line.item.name, cost::meterName(meter),
                             QString::number(dollars, 'f', decimals)});
        }
    }
    std::ranges::sort(rows);
    rows.prepend({u"date"_s, u"kind"_s, u"name"_s, u"charge"_s, u"estimated_usd"_s});
    return csv::write(rows);
}

Ledger ledgerOf(const Facts &facts, const QList<DeployedRow> &rows)
{
    const UsageReport &report = facts.usage;
    Ledger ledger;
    if (facts.configuration)
        ledger.outlook.limit = facts.configuration->settings.config.monthlyBudget;
    // Studio can stay open into the next month.
    if (!report.read.isValid() || (!report.isEarlierMonth && report.read < startOfMonth(facts.now)))
        return ledger;
    ledger.month = startOfMonth(report.read).date();
    ledger.read = report.read.toUTC();
    ledger.isEarlierMonth = report.isEarlierMonth;
    ledger.outlook.isPartial = !report.othersProblem.isEmpty();
    if (!report.isEarlierMonth)
        ledger.outlook.accountSpent = report.accountSpent;
    CostForecast forecast(ledger.read);
    for (const auto *list : {&report.items, &report.others}) {
        for (const auto &[item, usage] : list->asKeyValueRange())
            ledger.lines.append(ledgerLine(ledger, item, usage, rows, forecast));
    }
    // Whole cents keep the order of equal items the same in Studio and in the CLI.
    std::ranges::stable_sort(ledger.lines, std::greater(), [](const LedgerLine &line) {
        return std::round(100 * line.forecast.value_or(line.usage.cost.value_or(-1)));
    });
    addTotals(ledger);
    return ledger;
}

QList<QDate> earlierMonths(const meta::MetaState &meta, const QDateTime &now)
{
    QDateTime first = now;
    const auto consider = [&first](const QDateTime &time) {
        if (time.isValid())
            first = std::min(first, time);
    };
    for (const meta::StorageRecord &storage : meta.storageState) {
        if (!storage.history.isEmpty())
            consider(timeOfRun(storage.history.first().run));
    }
    for (const meta::InstanceGenerations &instance : meta.instanceState) {
        yaml::Record::List generations = instance.raw[u"history"_s].list();
        generations.push_back(instance.raw[u"current"_s]);
        for (const yaml::Record &one : std::as_const(generations))
            consider(QDateTime::fromString(one[u"opened_at"_s].text(), Qt::ISODate));
    }
    const QDate oldest = std::max(startOfMonth(first).date(), BillingMonth::oldest(now));
    QList<QDate> months;
    for (QDate month = startOfMonth(now).date().addMonths(-1); month.isValid() && month >= oldest;
         month = month.addMonths(-1))
        months.append(month);
    return months;
}

} // namespace csis::overview
