// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/usageestimator.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/aws/removalrecords.h"
#include "core/cost/instancetypes.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

QDateTime recordedTime(const yaml::Record &text)
{
    return QDateTime::fromString(text.text(), Qt::ISODate);
}

// One busy core is a tiny share of a large instance, so this counts cores.
bool isBusyHour(const HourOfUse &use, const QString &type)
{
    constexpr double busyCores = 0.25;
    const cost::InstanceType *hardware = cost::instanceType(type);
    return !hardware || hardware->cpus == 0 || use.peakCpu / 100 * hardware->cpus >= busyCores;
}

// What is billed whether or not an instance runs. Nothing if a part of it has no price.
std::optional<double> monthlyAtRest(const cost::ItemCost &item)
{
    double sum = 0;
    for (const cost::CostLine &line : item.lines) {
        if (line.meter != cost::Meter::Volume && line.meter != cost::Meter::Iops &&
            line.meter != cost::Meter::Throughput && line.meter != cost::Meter::FixedAddress)
            continue;
        if (!line.rate)
            return std::nullopt;
        sum += line.monthly().value_or(0);
    }
    return sum;
}

void addIfKnown(std::optional<double> &sum, std::optional<double> rate, double quantity)
{
    sum = sum && rate ? std::optional(*sum + (*rate * quantity)) : std::nullopt;
}

} // namespace

QDateTime timeOfRun(const QString &run)
{
    constexpr QStringView format = u"yyyy_MM_dd't'HH_mm";
    return QDateTime::fromString(run.left(format.size() - 2), format);
}

const cost::PriceTable &pricesFor(const config::Configuration &configuration, const meta::MetaState &meta,
                                  const cost::PriceBook &prices, const model::ItemRef &item)
{
    const auto kind =
        item.kind == aws::instancesKind ? config::BuilderClass::Instance : config::BuilderClass::Storage;
    const model::Builder *builder = configuration.builder(kind, lifecycle::recordedRoot(meta, item));
    if (!builder)
        builder = configuration.defaultBuilder(kind);
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
    return prices.tableFor(runtime ? runtime->region : QString());
}

std::optional<double> hourlyRate(const cost::PriceTable &table, const QString &type,
                                 const cost::ItemCost *applied)
{
    std::optional<double> rate = table.rate(cost::Meter::Instance, type);
    if (applied && std::ranges::contains(applied->lines, cost::Meter::PublicAddress, &cost::CostLine::meter))
        addIfKnown(rate, table.rate(cost::Meter::PublicAddress), 1);
    return rate;
}

QString UsageEstimator::Generation::typeAt(qint64 hour) const
{
    const auto former = formerTypes.lowerBound(startOfHour(hour + 1));
    return former == formerTypes.cend() ? type : *former;
}

UsageEstimator::UsageEstimator(const config::Configuration &configuration, const meta::MetaState &meta,
                               cost::PriceBook prices, QList<operations::InstanceStatus> instances,
                               QDateTime now, const QStringList &names)
    : m_configuration(configuration), m_meta(meta), m_prices(std::move(prices)),
      m_instances(std::move(instances)), m_now(std::move(now))
{
    const auto isAsked = [&](const QString &name) { return names.isEmpty() || names.contains(name); };
    QList<model::ItemRef> items;
    QStringList instanceNames = meta.instanceState.keys() + meta.launchParams.keys();
    instanceNames.removeDuplicates();
    for (const QString &name : std::as_const(instanceNames)) {
        if (const QList<Generation> found = isAsked(name) ? generationsOf(name) : QList<Generation>();
            !found.isEmpty()) {
            m_generations.insert(name, found);
            items.append({aws::instancesKind, name});
        }
    }
    QSet<QString> mounted;
    for (const meta::LaunchParameters &launch : meta.launchParams) {
        for (const meta::LaunchMount &mount : launch.launched ? launch.mounts : QList<meta::LaunchMount>())
            mounted.insert(mount.storage);
    }
    // A volume that is gone has the price that it had.
    meta::MetaState withAllVolumes = meta;
    const meta::Resources resources(meta);
    for (const auto &[name, storage] : meta.storageState.asKeyValueRange()) {
        if (storage.facts.value(u"type"_s) != "ebs"_L1 || !isAsked(name))
            continue;
        m_volumes.append(name);
        items.append({aws::storagesKind, name});
        withAllVolumes.storageState[name].state = u"active"_s;
        if (storage.state == "active"_L1 && !mounted.contains(name))
            m_unmounted.insert(name, resources.find(aws::storagesKind, name).id);
    }
    m_applied = cost::estimateApplied(configuration, withAllVolumes, m_prices, items);
}

QList<UsageEstimator::Generation> UsageEstimator::generationsOf(const QString &name) const
{
    const yaml::Record entry = m_meta.instanceState.value(name).raw;
    const yaml::Record::List &history = entry[u"history"_s].list();
    const auto inPlaintext = [this](const yaml::Record &text) {
        return m_configuration.opened ? m_configuration.opened->clear(text.text()) : text.text();
    };
    const auto read = [&](const yaml::Record &one) {
        Generation generation{one[u"instance_id"_s].text(), recordedTime(one[u"opened_at"_s]),
                              recordedTime(one[u"closed_at"_s]),
                              inPlaintext(one[u"launch_params"_s][u"machine_type"_s])};
        if (one[u"how"_s].text() == "adopted"_L1) // it is older than its record
            generation.opened = {};
        for (const yaml::Record &event : history) {
            if (event[u"event"_s].text() == "resized"_L1 && event[u"number"_s] == one[u"number"_s] &&
                event[u"kind"_s] == one[u"kind"_s])
                generation.formerTypes.insert(recordedTime(event[u"at"_s]), inPlaintext(event[u"from"_s]));
        }
        return generation;
    };
    QList<Generation> found;
    for (const yaml::Record &one : history) {
        if (recordedTime(one[u"closed_at"_s]) > startOfHour(firstNeededHour(m_now)))
            found.append(read(one));
    }
    if (!m_meta.launchParams.value(name).launched)
        return found;
    Generation &current = found.emplace_back(read(entry[u"current"_s]));
    const auto live = std::ranges::find(m_instances, name, &operations::InstanceStatus::name);
    if (live == m_instances.end() || live->id.isEmpty())
        return found;
    current.id = live->id;
    // A type changes only while the instance is stopped, so the one in AWS holds at least since its last
    // start.
    if (!current.type.isEmpty() && current.type != live->machineType && live->state == "running"_L1)
        current.formerTypes.insert(live->started, current.type);
    if (current.type.isEmpty() || live->state == "running"_L1)
        current.type = live->machineType;
    return found;
}

QMap<QString, model::ItemRef> UsageEstimator::neededMetrics() const
{
    QMap<QString, model::ItemRef> needed;
    for (const auto &[name, generations] : m_generations.asKeyValueRange()) {
        for (const Generation &one : generations)
            needed.insert(one.id, {aws::instancesKind, name});
    }
    for (const auto &[name, id] : m_unmounted.asKeyValueRange())
        needed.insert(id, {aws::storagesKind, name});
    needed.remove({});
    return needed;
}

const operations::InstanceStatus *UsageEstimator::liveOf(const Generation &generation) const
{
    const auto found = std::ranges::find(m_instances, generation.id, &operations::InstanceStatus::id);
    return found == m_instances.end() ? nullptr : &*found;
}

// The part of each hour in which it ran.
std::optional<QMap<qint64, double>> UsageEstimator::runningHours(const Generation &generation,
                                                                 const Metrics &metrics) const
{
    const auto measured = metrics.constFind(generation.id);
    if (measured == metrics.cend())
        return std::nullopt;
    const operations::InstanceStatus *live = liveOf(generation);
    const bool isRunning = live && live->state == "running"_L1 && live->started.isValid();
    const qint64 firstHour = firstNeededHour(m_now);
    // An instance that was launched in this time, or runs now, has run. Its empty answer does not mean 0
    // hours.
    const auto isSoonAfter = [](const QDateTime &first, const QDateTime &second) {
        return first.isValid() && second.isValid() && first.secsTo(second) <= secondsPerHour;
    };
    if (measured->isEmpty() &&
        !isSoonAfter(generation.opened, isRunning ? live->started : generation.closed) &&
        (generation.opened > startOfHour(firstHour) ||
         (live && live->state == "running"_L1 && !isSoonAfter(live->started, m_now))))
        return std::nullopt;
    QMap<qint64, double> hours;
    for (const auto &[hour, use] : measured->asKeyValueRange())
        hours.insert(hour, double(use.minutes) / minutesPerHour);
    // The newest metrics are late, but EC2 knows since when the instance runs.
    for (qint64 hour = isRunning ? std::max(firstHour, hourOf(live->started)) : hourOf(m_now) + 1;
         hour <= hourOf(m_now); ++hour) {
        const qint64 seconds =
            std::max(startOfHour(hour), live->started).secsTo(std::min(startOfHour(hour + 1), m_now));
        hours[hour] = std::max(hours[hour], double(seconds) / secondsPerHour);
    }
    return hours;
}

double UsageEstimator::shareOfMonth(const QDateTime &from, const QDateTime &until) const
{
    const QDateTime start = startOfMonth(m_now);
    const qint64 seconds = (from.isValid() ? std::max(from, start) : start)
                               .secsTo(until.isValid() ? std::min(until, m_now) : m_now);
    return double(std::max<qint64>(seconds, 0)) / double(start.secsTo(start.addMonths(1)));
}

ItemUsage UsageEstimator::instanceUsage(const QString &name, const Metrics &metrics) const
{
    const model::ItemRef item{aws::instancesKind, name};
    const cost::PriceTable &table = pricesFor(m_configuration, m_meta, m_prices, item);
    const cost::ItemCost *applied = m_applied.find(item);
    cost::CostLine assumedRoot = cost::rootVolumeLine(0);
    assumedRoot.rate = table.rate(assumedRoot.meter, assumedRoot.variant);
    const qint64 firstOfMonth = hourOf(startOfMonth(m_now));
    const qint64 firstObserved = hourOf(m_now.toUTC().addDays(-observedDays));
    ItemUsage usage{.hours = 0, .cost = 0};
    for (const Generation &generation : m_generations.value(name)) {
        addIfKnown(usage.cost, applied ? monthlyAtRest(*applied) : assumedRoot.monthly(),
                   shareOfMonth(generation.opened, generation.closed));
        const auto running = runningHours(generation, metrics);
        if (!running) {
            if (!generation.closed.isValid() || generation.closed > startOfMonth(m_now))
                usage.hours = usage.cost = std::nullopt;
            continue;
        }
        const HourlyUse measured = metrics.value(generation.id);
        HourlyUse &hourly = usage.hourly ? *usage.hourly : usage.hourly.emplace();
        for (const auto &[hour, part] : running->asKeyValueRange()) {
            const QString type = generation.typeAt(hour);
            const std::optional<double> rate = hourlyRate(table, type, applied);
            if (hour >= firstOfMonth) {
                addIfKnown(usage.hours, 1, part);
                addIfKnown(usage.cost, rate, part);
            }
            const auto use = measured.constFind(hour);
            if (hour < firstObserved || use == measured.cend())
                continue;
            HourOfUse &both = hourly[hour]; // a replacement has two instances in one hour
            both = {std::min(both.minutes + use->minutes, minutesPerHour), std::max(both.cpu, use->cpu),
                    std::max(both.peakCpu, use->peakCpu)};
            usage.measuredHours += part;
            if (isBusyHour(*use, type))
                usage.busyHours += part;
            else
                usage.quietCost += part * rate.value_or(0);
        }
    }
    return usage;
}

std::optional<ItemUsage> UsageEstimator::volumeUsage(const QString &name, const Metrics &metrics) const
{
    const meta::StorageRecord storage = m_meta.storageState.value(name);
    double share = 0;
    QDateTime since;
    bool exists = storage.history.isEmpty() ? storage.state == "active"_L1
                                            : storage.history.first().from == u"active"_s;
    for (const meta::StorageTransition &change : storage.history) {
        if (exists)
            share += shareOfMonth(since, timeOfRun(change.run));
        since = timeOfRun(change.run);
        exists = change.to == "active"_L1;
    }
    if (exists)
        share += shareOfMonth(since, {});
    else if (share <= 0)
        return std::nullopt;
    const cost::ItemCost *applied = m_applied.find({aws::storagesKind, name});
    ItemUsage usage{.cost = 0};
    addIfKnown(usage.cost, applied ? monthlyAtRest(*applied) : std::nullopt, share);
    const QDateTime firstObserved = m_now.addDays(-observedDays);
    const auto attached = metrics.constFind(m_unmounted.value(name));
    usage.isUnused = attached != metrics.cend() && since.isValid() && since < firstObserved &&
                     attached->lowerBound(hourOf(firstObserved)) == attached->cend();
    return usage;
}

QMap<model::ItemRef, ItemUsage> UsageEstimator::estimate(const Metrics &metrics) const
{
    QMap<model::ItemRef, ItemUsage> items;
    for (const auto &[name, generations] : m_generations.asKeyValueRange()) {
        if (const QDateTime &deleted = generations.last().closed;
            !deleted.isValid() || deleted > startOfMonth(m_now))
            items.insert({aws::instancesKind, name}, instanceUsage(name, metrics));
    }
    for (const QString &name : m_volumes) {
        if (const std::optional<ItemUsage> usage = volumeUsage(name, metrics))
            items.insert({aws::storagesKind, name}, *usage);
    }
    return items;
}

} // namespace csis::overview
