// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/resizeditem.h"

#include "core/aws/addresses.h"
#include "core/aws/recordedsettings.h"
#include "core/cost/costtext.h"
#include "core/meta/resources.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

QString sizeKeyOf(const model::ItemRef &item)
{
    return item.kind == aws::instancesKind ? u"machine_type"_s : u"size"_s;
}

std::optional<double> monthlyOf(const cost::Estimate &estimate, const model::ItemRef &item)
{
    const cost::ItemCost *found = estimate.find(item);
    return found && !found->hasUnknown ? std::optional(found->monthly) : std::nullopt;
}

} // namespace

QString ResizedItem::key() const
{
    return sizeKeyOf(item);
}

QString ResizedItem::text() const
{
    const QString difference =
        (item.kind == aws::instancesKind ? tr("Instance %1 is a %2 in AWS, but %3 was applied.")
                                         : tr("Storage %1 has %2 GiB in AWS, but %3 GiB were applied."))
            .arg(item.name, actual, applied);
    const auto amount = [](double dollars) {
        return cost::CostText::amount(cost::ItemCost{.monthly = dollars});
    };
    return difference + u' ' +
           (monthly && appliedMonthly
                ? tr("It costs %1 instead of %2.").arg(amount(*monthly), amount(*appliedMonthly))
                : tr("The difference in cost is unknown."));
}

QJsonObject ResizedItem::toJson() const
{
    const auto number = [](std::optional<double> value) { return value ? QJsonValue(*value) : QJsonValue(); };
    return {{u"kind"_s, item.kind},         {u"name"_s, item.name},
            {u"key"_s, sizeKeyOf(item)},    {u"applied"_s, applied},
            {u"actual"_s, actual},          {u"applied_monthly"_s, number(appliedMonthly)},
            {u"monthly"_s, number(monthly)}};
}

ResizedItem ResizedItem::fromJson(const QJsonValue &json)
{
    const auto number = [](const QJsonValue &value) {
        return value.isDouble() ? std::optional(value.toDouble()) : std::nullopt;
    };
    return {{json["kind"_L1].toString(), json["name"_L1].toString()},
            json["applied"_L1].toString(),
            json["actual"_L1].toString(),
            number(json["applied_monthly"_L1]),
            number(json["monthly"_L1])};
}

QList<ResizedItem> resizedItems(const config::Configuration &configuration, const meta::MetaState &meta,
                                const cost::Reported::Settings &inAws, const cost::PriceBook &prices)
{
    QList<ResizedItem> resized;
    QList<model::ItemRef> items;
    const meta::Resources resources(meta);
    for (const auto &[item, settings] : inAws.asKeyValueRange()) {
        const QString actual = settings.value(sizeKeyOf(item));
        const meta::ResourceRecord record = resources.find(item.kind, item.name);
        const QString applied =
            aws::RecordedSettings(record, configuration.opened.get()).value(sizeKeyOf(item));
        if (applied.isEmpty() || actual.isEmpty() || applied == actual)
            continue;
        resized.append({item, applied, actual});
        items.append(item);
    }
    const cost::Estimate before = cost::estimateApplied(configuration, meta, prices, items);
    const cost::Estimate now = cost::estimateApplied(configuration, meta, prices, items, {inAws});
    for (ResizedItem &one : resized) {
        one.appliedMonthly = monthlyOf(before, one.item);
        one.monthly = monthlyOf(now, one.item);
    }
    return resized;
}

} // namespace csis::operations
