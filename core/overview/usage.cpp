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

} // namespace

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
    QJsonArray list;
    for (const auto &[item, one] : items.asKeyValueRange()) {
        QJsonObject object{
            {u"kind"_s, item.kind}, {u"name"_s, item.name}, {u"cost"_s, usageFigure(one.cost)}};
        if (item.kind == "instances"_L1)
            object.insert("hours"_L1, usageFigure(one.hours));
        if (one.hourly) {
            object.insert("hourly"_L1, overview::toJson(*one.hourly));
            object.insert("measured_hours"_L1, usageFigure(one.measuredHours));
            object.insert("busy_hours"_L1, usageFigure(one.busyHours));
            object.insert("quiet_cost"_L1, usageFigure(one.quietCost));
        }
        if (one.isUnused)
            object.insert("unused"_L1, true);
        list.append(object);
    }
    return {{u"read"_s, read.toUTC().toString(Qt::ISODate)},
            {u"cost"_s, unknownNames().isEmpty() ? usageFigure(knownCost()) : QJsonValue()},
            {u"known_cost"_s, usageFigure(knownCost())},
            {u"items"_s, list},
            {u"problem"_s, problem.isEmpty() ? QJsonValue() : problem},
            {u"denied"_s, isDenied}};
}

std::optional<UsageReport> UsageReport::fromOutput(const QByteArray &json)
{
    const QJsonDocument document = QJsonDocument::fromJson(json);
    const QJsonValue object = document["so_far"_L1];
    UsageReport report{.read = QDateTime::fromString(object["read"_L1].toString(), Qt::ISODate),
                       .problem = object["problem"_L1].toString(),
                       .isDenied = object["denied"_L1].toBool(),
                       .accountSpent = usageFigureFrom(document["account_spent"_L1])};
    if (!report.read.isValid())
        return std::nullopt;
    for (const QJsonValue one : object["items"_L1].toArray()) {
        const QJsonValue hourly = one["hourly"_L1];
        report.items.insert(
            {one["kind"_L1].toString(), one["name"_L1].toString()},
            {.hours = usageFigureFrom(one["hours"_L1]),
             .cost = usageFigureFrom(one["cost"_L1]),
             .hourly = hourly.isArray() ? std::optional(hourlyUseFromJson(hourly.toArray())) : std::nullopt,
             .measuredHours = one["measured_hours"_L1].toDouble(),
             .busyHours = one["busy_hours"_L1].toDouble(),
             .quietCost = one["quiet_cost"_L1].toDouble(),
             .isUnused = one["unused"_L1].toBool()});
    }
    return report;
}

} // namespace csis::overview
