// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/usage.h"

#include <QJsonDocument>

#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

QJsonValue usageFigure(std::optional<double> value)
{
    constexpr double precision = 1e6;
    return value ? QJsonValue(std::round(*value * precision) / precision) : QJsonValue();
}

std::optional<double> usageFigureFrom(const QJsonValue &json)
{
    return json.isDouble() ? std::optional(json.toDouble()) : std::nullopt;
}

QJsonObject chargesJson(const ItemUsage &usage)
{
    QJsonObject json;
    for (const auto &[meter, days] : usage.charges.asKeyValueRange()) {
        QJsonObject byDay;
        for (const auto &[day, dollars] : days.asKeyValueRange())
            byDay.insert(day.toString(Qt::ISODate), usageFigure(dollars));
        json.insert(cost::meterName(meter), byDay);
    }
    return json;
}

QMap<cost::Meter, DailyCosts> chargesFrom(const QJsonValue &json)
{
    QMap<cost::Meter, DailyCosts> charges;
    for (int number = 0; number <= int(cost::Meter::CpuCredits); ++number) {
        const auto meter = cost::Meter(number);
        const QJsonObject days = json[cost::meterName(meter)].toObject();
        for (auto day = days.begin(); day != days.end(); ++day)
            charges[meter].insert(QDate::fromString(day.key(), Qt::ISODate), day->toDouble());
    }
    return charges;
}

QJsonArray usageListJson(const QMap<model::ItemRef, ItemUsage> &items)
{
    QJsonArray list;
    for (const auto &[item, one] : items.asKeyValueRange()) {
        QJsonObject object{{u"kind"_s, item.kind},
                           {u"name"_s, item.name},
                           {u"cost"_s, usageFigure(one.cost)},
                           {u"charges"_s, chargesJson(one)},
                           {u"monthly_at_rest"_s, usageFigure(one.monthlyAtRest)}};
        if (item.kind == "instances"_L1) {
            object.insert("hours"_L1, usageFigure(one.hours));
            object.insert("recent_hours"_L1, usageFigure(one.recentHours));
            object.insert("recent_span"_L1, usageFigure(one.recentSpan));
        }
        if (one.hourly) {
            object.insert("hourly"_L1, toJson(*one.hourly));
            object.insert("measured_hours"_L1, usageFigure(one.measuredHours));
            object.insert("busy_hours"_L1, usageFigure(one.busyHours));
            object.insert("quiet_cost"_L1, usageFigure(one.quietCost));
        }
        if (one.isUnused)
            object.insert("unused"_L1, true);
        if (one.storedBytes)
            object.insert("stored_bytes"_L1, *one.storedBytes);
        if (one.count != 1)
            object.insert("count"_L1, one.count);
        list.append(object);
    }
    return list;
}

QMap<model::ItemRef, ItemUsage> usageListFrom(const QJsonValue &json)
{
    QMap<model::ItemRef, ItemUsage> items;
    for (const QJsonValue one : json.toArray()) {
        const QJsonValue hourly = one["hourly"_L1];
        const QJsonValue bytes = one["stored_bytes"_L1];
        items.insert(
            {one["kind"_L1].toString(), one["name"_L1].toString()},
            {.hours = usageFigureFrom(one["hours"_L1]),
             .cost = usageFigureFrom(one["cost"_L1]),
             .hourly = hourly.isArray() ? std::optional(hourlyUseFromJson(hourly.toArray())) : std::nullopt,
             .measuredHours = one["measured_hours"_L1].toDouble(),
             .busyHours = one["busy_hours"_L1].toDouble(),
             .quietCost = one["quiet_cost"_L1].toDouble(),
             .isUnused = one["unused"_L1].toBool(),
             .storedBytes = bytes.isDouble() ? std::optional(bytes.toInteger()) : std::nullopt,
             .charges = chargesFrom(one["charges"_L1]),
             .monthlyAtRest = one["monthly_at_rest"_L1].toDouble(),
             .recentHours = one["recent_hours"_L1].toDouble(),
             .recentSpan = one["recent_span"_L1].toDouble(),
             .count = one["count"_L1].toInt(1)});
    }
    return items;
}

} // namespace

void ItemUsage::charge(cost::Meter meter, QDate day, std::optional<double> rate, double quantity)
{
    if (!cost || !rate) {
        forgetCost();
        return;
    }
    *cost += *rate * quantity;
    charges[meter][day] += *rate * quantity;
}

void ItemUsage::forgetCost()
{
    cost.reset();
    charges.clear();
}

double UsageReport::knownCost() const
{
    double sum = 0;
    for (const ItemUsage &one : items)
        sum += one.cost.value_or(0);
    return sum;
}

QStringList UsageReport::unknownNames() const
{
    QStringList names;
    for (const auto &[item, one] : items.asKeyValueRange()) {
        if (!one.cost)
            names.append(item.name);
    }
    return names;
}

QJsonObject UsageReport::toJson() const
{
    return {{u"read"_s, read.toUTC().toString(Qt::ISODate)},
            {u"cost"_s, unknownNames().isEmpty() ? usageFigure(knownCost()) : QJsonValue()},
            {u"known_cost"_s, usageFigure(knownCost())},
            {u"items"_s, usageListJson(items)},
            {u"problem"_s, problem.isEmpty() ? QJsonValue() : problem},
            {u"denied"_s, isDenied},
            {u"others"_s, usageListJson(others)},
            {u"others_problem"_s, othersProblem.isEmpty() ? QJsonValue() : othersProblem},
            {u"earlier_month"_s, isEarlierMonth}};
}

std::optional<UsageReport> UsageReport::fromOutput(const QByteArray &json)
{
    const QJsonDocument document = QJsonDocument::fromJson(json);
    const QJsonValue object = document["so_far"_L1];
    UsageReport report{.read = QDateTime::fromString(object["read"_L1].toString(), Qt::ISODate),
                       .items = usageListFrom(object["items"_L1]),
                       .problem = object["problem"_L1].toString(),
                       .isDenied = object["denied"_L1].toBool(),
                       .accountSpent = usageFigureFrom(document["account_spent"_L1]),
                       .others = usageListFrom(object["others"_L1]),
                       .othersProblem = object["others_problem"_L1].toString(),
                       .isEarlierMonth = object["earlier_month"_L1].toBool(),
                       .sources = document["sources"_L1].toVariant().toStringList()};
    return report.read.isValid() ? std::optional(report) : std::nullopt;
}

} // namespace csis::overview
