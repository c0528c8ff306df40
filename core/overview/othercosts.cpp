// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/othercosts.h"

#include "core/aws/addresses.h"
#include "core/aws/recordedsettings.h"
#include "core/overview/usageestimator.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

/// Prices what is billed besides the instances and storages.
struct OtherCosts
{
    const config::Configuration &configuration;
    const meta::MetaState &meta;
    const cost::PriceBook &prices;
    const BillingMonth &month;
    const meta::Resources records{meta};

    aws::RecordedSettings settingsOf(const model::ItemRef &item) const
    {
        return {records.find(item.kind, item.name), configuration.opened.get()};
    }

    QDateTime creationOf(const QString &storage) const
    {
        const QList<meta::StorageTransition> history = meta.storageState.value(storage).history;
        return history.isEmpty() ? QDateTime() : timeOfRun(history.last().run);
    }

    ItemUsage single(const OtherResource &resource) const
    {
        // Nothing says whether it existed then.
        if (month.isEarlier() && !resource.since.isValid())
            return {};
        ItemUsage usage{.cost = 0};
        for (const cost::CostLine &line : resource.lines) {
            if (line.meter != cost::Meter::EndpointData) // data transfer is not counted anywhere
                month.charge(usage, line.meter, line.monthly(), {resource.since});
        }
        return usage;
    }

    // A snapshot stores only the blocks that no other has, so those of one volume count as the largest.
    ItemUsage snapshotsOf(const model::ItemRef &source, const QList<OtherResource> &snapshots) const
    {
        OtherResource all = std::ranges::max(snapshots, {}, [](const OtherResource &one) {
            return one.lines.isEmpty() ? 0 : one.lines.first().quantity.value_or(0);
        });
        all.since = std::ranges::min(snapshots, {}, &OtherResource::since).since;
        // Once the oldest backup is about to expire, others have existed before it.
        const aws::RecordedSettings settings = settingsOf(source);
        if (settings.value(u"backup"_s) == "true"_L1 &&
            all.since.daysTo(month.end()) + 2 >= settings.value(u"backup.keep_days"_s).toInt())
            all.since = std::min(all.since, creationOf(source.name));
        ItemUsage usage = single(all);
        usage.count = int(snapshots.size());
        return usage;
    }

    // AWS Backup also stores only what has changed, so the backups count as the file system's size.
    std::optional<ItemUsage> backupsOf(const model::ItemRef &item, const ItemUsage &data) const
    {
        const meta::StorageRecord storage = meta.storageState.value(item.name);
        if (item.kind != aws::storagesKind || storage.state != "active"_L1 ||
            storage.facts.value(u"type"_s) != "efs"_L1 || settingsOf(item).value(u"backup"_s) != "true"_L1)
            return std::nullopt;
        if (!data.storedBytes)
            return ItemUsage();
        const cost::Meter meter = cost::Meter::FileSystemBackup;
        const cost::CostLine line{.meter = meter,
                                  .quantity = double(*data.storedBytes) / (1 << 30),
                                  .rate = pricesFor(configuration, meta, prices, item).rate(meter)};
        ItemUsage usage{.cost = 0};
        month.charge(usage, meter, line.monthly(), {creationOf(item.name)});
        return usage;
    }
};

} // namespace

QList<Metric> OtherResource::metrics() const
{
    if (kind == "bucket"_L1)
        return sizeMetrics(id.section(u'/', -1), cost::Meter::Bucket);
    return kind == "file-system"_L1 ? sizeMetrics(id, cost::Meter::FileSystem) : QList<Metric>();
}

QMap<model::ItemRef, ItemUsage> otherCosts(const config::Configuration &configuration,
                                           const meta::MetaState &meta, const cost::PriceBook &prices,
                                           const BillingMonth &month, const QList<OtherResource> &resources,
                                           const QMap<model::ItemRef, ItemUsage> &items,
                                           const MetricValues &metrics, const PresentSizes &present)
{
    const OtherCosts costs{configuration, meta, prices, month};
    const auto concealed = [&](const QString &text) {
        return configuration.opened ? configuration.opened->conceal(text) : text;
    };
    // AWS bills an image through its snapshots, so it needs a line only if those were not found.
    const bool hasImageSnapshots = std::ranges::any_of(resources, [](const OtherResource &one) {
        return one.kind == "snapshot"_L1 && one.source.name.isEmpty();
    });
    QMap<model::ItemRef, ItemUsage> others;
    const auto add = [&](const OtherResource &resource, const QString &name, const ItemUsage &usage) {
        model::ItemRef key{resource.kind, concealed(name.isEmpty() ? resource.id : name)};
        // Names need not be unique, and neither are concealed IDs.
        const QString first = key.name;
        for (int number = 2; others.contains(key); ++number)
            key.name = u"%1 (%2)"_s.arg(first, QString::number(number));
        if (!month.isEarlier() || usage.cost != 0)
            others.insert(key, usage);
    };
    QMap<model::ItemRef, QList<OtherResource>> snapshots;
    for (const OtherResource &one : resources) {
        if (const QList<Metric> classes = one.metrics(); !classes.isEmpty())
            add(one, one.name,
                month.storedData(classes, {one.since}, prices.tableFor(one.region), metrics, present));
        else if (one.kind == "snapshot"_L1 && !one.source.name.isEmpty())
            snapshots[one.source].append(one);
        else if (one.kind != "image"_L1 || !hasImageSnapshots)
            add(one, one.name, costs.single(one));
    }
    for (const auto &[source, all] : snapshots.asKeyValueRange())
        add(all.first(), source.name, costs.snapshotsOf(source, all));
    for (const auto &[item, data] : items.asKeyValueRange()) {
        if (const std::optional<ItemUsage> backups = costs.backupsOf(item, data))
            add({.id = {}, .kind = u"backup"_s}, item.name, *backups);
    }
    return others;
}

} // namespace csis::overview
