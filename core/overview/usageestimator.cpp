// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/usageestimator.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/aws/recordedsettings.h"
#include "core/aws/removalrecords.h"
#include "core/cost/instancetypes.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"

#include <algorithm>
#include <ranges>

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

bool isBilledAtRest(cost::Meter meter)
{
    return meter == cost::Meter::Volume || meter == cost::Meter::Iops || meter == cost::Meter::Throughput ||
           meter == cost::Meter::FixedAddress;
}

bool hasPublicAddress(const cost::ItemCost *applied)
{
    return applied &&
           std::ranges::contains(applied->lines, cost::Meter::PublicAddress, &cost::CostLine::meter);
}

void addIfKnown(std::optional<double> &sum, std::optional<double> rate, double quantity)
{
    sum = sum && rate ? std::optional(*sum + (*rate * quantity)) : std::nullopt;
}

// Empty for a type without CPU credits.
QString burstableFamilyOf(const QString &type)
{
    return type.size() > 1 && type[0] == u't' && type[1].isDigit() ? type.section(u'.', 0, 0) : QString();
}

bool isVolume(const meta::StorageRecord &storage)
{
    return storage.facts.value(u"type"_s) == "ebs"_L1;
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
    if (hasPublicAddress(applied))
        addIfKnown(rate, table.rate(cost::Meter::PublicAddress), 1);
    return rate;
}

QString UsageEstimator::Generation::typeAt(qint64 hour) const
{
    const auto former = formerTypes.lowerBound(startOfHour(hour + 1));
    return former == formerTypes.cend() ? type : *former;
}

QString UsageEstimator::Generation::burstableFamily() const
{
    for (const QString &one : QStringList{type} + formerTypes.values()) {
        if (QString family = burstableFamilyOf(one); !family.isEmpty())
            return family;
    }
    return {};
}

UsageEstimator::UsageEstimator(const config::Configuration &configuration, const meta::MetaState &meta,
                               cost::PriceBook prices, const operations::DeploymentStatus &status,
                               BillingMonth month, const QStringList &names)
    : m_configuration(configuration), m_meta(meta), m_withAllVolumes(meta), m_inAws(status.inAws),
      m_prices(std::move(prices)), m_instances(status.instances), m_month(std::move(month)),
      m_now(m_month.end())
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
    const meta::Resources resources(meta);
    for (const auto &[name, storage] : meta.storageState.asKeyValueRange()) {
        const Lifetime lifetime = lifetimeOf(storage);
        if (!isAsked(name) || lifetime.spans.isEmpty())
            continue;
        m_storages.insert(name, lifetime);
        if (!isVolume(storage))
            continue;
        items.append({aws::storagesKind, name});
        m_withAllVolumes.storageState[name].state = u"active"_s;
        if (!m_month.isEarlier() && storage.state == "active"_L1 && !mounted.contains(name))
            m_unmounted.insert(name, resources.find(aws::storagesKind, name).id);
    }
    m_applied = cost::estimateApplied(configuration, m_withAllVolumes, m_prices, items, {m_inAws});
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
    const auto isLater = [this](const yaml::Record &one) {
        return m_month.isEarlier() && recordedTime(one[u"opened_at"_s]) > m_now;
    };
    QList<Generation> found;
    for (const yaml::Record &one : history) {
        if (recordedTime(one[u"closed_at"_s]) > startOfHour(firstNeededHour(m_now)) && !isLater(one))
            found.append(read(one));
    }
    if (!m_meta.launchParams.value(name).launched || isLater(entry[u"current"_s]))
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

QMap<Metric, model::ItemRef> UsageEstimator::neededMetrics() const
{
    QMap<Metric, model::ItemRef> needed;
    for (const auto &[name, generations] : m_generations.asKeyValueRange()) {
        for (const Generation &one : generations) {
            needed.insert({one.id}, {aws::instancesKind, name});
            if (!one.burstableFamily().isEmpty())
                needed.insert({one.id, cost::Meter::CpuCredits}, {aws::instancesKind, name});
        }
    }
    for (const auto &[name, id] : m_unmounted.asKeyValueRange())
        needed.insert({id, cost::Meter::Volume}, {aws::storagesKind, name});
    for (const QString &name : m_storages.keys()) {
        for (const Metric &metric : sizeMetricsOf(name))
            needed.insert(metric, {aws::storagesKind, name});
    }
    needed.removeIf([](const auto &entry) { return entry.key().id.isEmpty(); });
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
    const auto measured = metrics.constFind({generation.id});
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

// An apply that has grown a volume, or changed its type or speed, has recorded what it was before.
void UsageEstimator::chargeAtRest(ItemUsage &usage, const model::ItemRef &item, BillingMonth::Span span) const
{
    const auto charge = [&](const cost::ItemCost *applied, const BillingMonth::Span &part) {
        cost::CostLine assumed =
            item.kind == aws::instancesKind ? cost::rootVolumeLine(0) : cost::CostLine{cost::Meter::Volume};
        assumed.rate =
            pricesFor(m_configuration, m_meta, m_prices, item).rate(assumed.meter, assumed.variant);
        for (const cost::CostLine &line : applied ? applied->lines : QList{assumed}) {
            if (isBilledAtRest(line.meter))
                m_month.charge(usage, line.meter,
                               line.rate ? std::optional(line.monthly().value_or(0)) : std::nullopt, part);
        }
    };
    const aws::RecordedSettings recorded(meta::Resources(m_meta).find(item.kind, item.name),
                                         m_configuration.opened.get());
    const QList<meta::FormerSetting> &former = recorded.record().formerSettings;
    for (qsizetype next = 0; next < former.size(); ++next) {
        const QDateTime changed = QDateTime::fromString(former[next].until, Qt::ISODate);
        if (!changed.isValid() || changed <= std::max(span.from, m_month.start()))
            continue;
        QMap<QString, QString> settings = m_inAws.value(item);
        settings.insert(u"volume_type"_s, settings.value(u"volume_type"_s, recorded.value(u"volume_type"_s)));
        for (const meta::FormerSetting &one : former.mid(next) | std::views::reverse)
            settings.insert(one.key, one.value);
        const cost::Estimate then =
            cost::estimateApplied(m_configuration, m_withAllVolumes, m_prices, {item}, {{{item, settings}}});
        charge(then.find(item), {span.from, span.until.isValid() ? std::min(changed, span.until) : changed});
        span.from = changed;
    }
    charge(m_applied.find(item), span);
}

void UsageEstimator::addRecentUse(ItemUsage &usage, const QList<Generation> &generations,
                                  const Metrics &metrics) const
{
    constexpr int recentDays = 7;
    const QDateTime first =
        std::max(startOfHour(hourOf(m_now.addDays(-recentDays))), generations.first().opened);
    usage.recentSpan = std::max(double(first.secsTo(m_now)) / secondsPerHour, 0.0);
    for (const Generation &generation : generations) {
        const auto running = runningHours(generation, metrics).value_or(QMap<qint64, double>());
        for (auto hour = running.lowerBound(hourOf(first)); hour != running.cend(); ++hour)
            usage.recentHours += *hour;
    }
}

ItemUsage UsageEstimator::instanceUsage(const QString &name, const Metrics &metrics) const
{
    const model::ItemRef item{aws::instancesKind, name};
    const cost::PriceTable &table = pricesFor(m_configuration, m_meta, m_prices, item);
    const cost::ItemCost *applied = m_applied.find(item);
    const qint64 firstOfMonth = hourOf(startOfMonth(m_now));
    const qint64 firstObserved = hourOf(m_now.toUTC().addDays(-observedDays));
    ItemUsage usage{.hours = 0, .cost = 0};
    for (const Generation &generation : m_generations.value(name)) {
        chargeAtRest(usage, item, {generation.opened, generation.closed});
        const auto running = runningHours(generation, metrics);
        if (!running) {
            if (!generation.closed.isValid() || generation.closed > startOfMonth(m_now)) {
                usage.hours.reset();
                usage.forgetCost();
            }
            continue;
        }
        const HourlyUse measured = metrics.value({generation.id});
        HourlyUse &hourly = usage.hourly ? *usage.hourly : usage.hourly.emplace();
        for (const auto &[hour, part] : running->asKeyValueRange()) {
            const QString type = generation.typeAt(hour);
            const std::optional<double> rate = hourlyRate(table, type, applied);
            if (hour >= firstOfMonth) {
                addIfKnown(usage.hours, 1, part);
                const QDate day = startOfHour(hour).date();
                usage.charge(cost::Meter::Instance, day, table.rate(cost::Meter::Instance, type), part);
                if (hasPublicAddress(applied))
                    usage.charge(cost::Meter::PublicAddress, day, table.rate(cost::Meter::PublicAddress),
                                 part);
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
    addCpuCredits(usage, name, metrics);
    addRecentUse(usage, m_generations.value(name), metrics);
    return usage;
}

// A credit is a minute of one vCPU. The monthly figure continues the load of the observed days.
void UsageEstimator::addCpuCredits(ItemUsage &usage, const QString &name, const Metrics &metrics) const
{
    constexpr qint64 shortestObservation = 24;
    const model::ItemRef item{aws::instancesKind, name};
    const cost::PriceTable &table = pricesFor(m_configuration, m_meta, m_prices, item);
    const QList<Generation> generations = m_generations.value(name);
    const qint64 firstObserved = hourOf(m_now.toUTC().addDays(-observedDays));
    std::optional<double> observed = 0;
    for (const Generation &generation : generations) {
        const QString family = generation.burstableFamily();
        const Metric metric{generation.id, cost::Meter::CpuCredits};
        if (!family.isEmpty() && (!metrics.contains(metric) || !runningHours(generation, metrics))) {
            observed.reset();
            if (!generation.closed.isValid() || generation.closed > startOfMonth(m_now))
                usage.forgetCost();
        }
        const HourlyUse charged = metrics.value(metric);
        for (const auto &[hour, use] : charged.asKeyValueRange()) {
            if (use.amount > 0 && startOfHour(hour) >= startOfMonth(m_now))
                usage.charge(metric.meter, startOfHour(hour).date(), table.rate(metric.meter, family),
                             use.amount / minutesPerHour);
            if (hour > firstObserved)
                addIfKnown(observed, 1, use.amount / minutesPerHour);
        }
    }
    const QString family = burstableFamilyOf(generations.last().type);
    if (family.isEmpty() || observed == 0)
        return;
    const QDateTime &opened = generations.first().opened;
    const qint64 first = opened.isValid() ? std::max(firstObserved, hourOf(opened)) : firstObserved;
    cost::CostLine &line = usage.measured.emplace_back(cost::CostLine{cost::Meter::CpuCredits, family});
    if (observed)
        line.quantity =
            *observed / double(std::max(hourOf(m_now) - first, shortestObservation)) * cost::hoursPerMonth;
    else
        line.purpose = cost::CostLine::Purpose::Unmeasured;
    if (!generations.last().closed.isValid())
        usage.monthlyAtRest += line.quantity.value_or(0) * table.rate(line.meter, family).value_or(0);
}

UsageEstimator::Lifetime UsageEstimator::lifetimeOf(const meta::StorageRecord &storage) const
{
    Lifetime life;
    life.exists = storage.history.isEmpty() ? storage.state == "active"_L1
                                            : storage.history.first().from == u"active"_s;
    for (const meta::StorageTransition &change : storage.history) {
        const QDateTime time = timeOfRun(change.run);
        if (m_month.isEarlier() && time > m_now)
            break;
        if (life.exists && time.isValid() && !m_month.shares({life.since, time}).isEmpty())
            life.spans.append({life.since, time});
        life.since = time;
        life.exists = change.to == "active"_L1;
    }
    if (life.exists)
        life.spans.append({life.since});
    return life;
}

ItemUsage UsageEstimator::volumeUsage(const QString &name, const Metrics &metrics) const
{
    const Lifetime life = m_storages.value(name);
    ItemUsage usage{.cost = 0};
    for (const BillingMonth::Span &span : life.spans)
        chargeAtRest(usage, {aws::storagesKind, name}, span);
    const QDateTime firstObserved = m_now.addDays(-observedDays);
    const auto attached = metrics.constFind({m_unmounted.value(name), cost::Meter::Volume});
    usage.isUnused = attached != metrics.cend() && life.since.isValid() && life.since < firstObserved &&
                     attached->lowerBound(hourOf(firstObserved)) == attached->cend();
    return usage;
}

// Empty for a volume.
QList<Metric> UsageEstimator::sizeMetricsOf(const QString &name) const
{
    const meta::StorageRecord storage = m_meta.storageState.value(name);
    if (isVolume(storage))
        return {};
    const cost::Meter meter =
        storage.facts.value(u"type"_s) == "s3"_L1 ? cost::Meter::Bucket : cost::Meter::FileSystem;
    const aws::RecordedSettings recorded(meta::Resources(m_meta).find(aws::storagesKind, name),
                                         m_configuration.opened.get());
    const QString id = meter == cost::Meter::Bucket ? recorded.value(u"bucket_name"_s) : recorded.record().id;
    return sizeMetrics(id, meter);
}

QMap<model::ItemRef, ItemUsage> UsageEstimator::estimate(const Metrics &metrics,
                                                         const PresentSizes &present) const
{
    QMap<model::ItemRef, ItemUsage> items;
    for (const auto &[name, generations] : m_generations.asKeyValueRange()) {
        if (const QDateTime &deleted = generations.last().closed;
            !deleted.isValid() || deleted > startOfMonth(m_now))
            items.insert({aws::instancesKind, name}, instanceUsage(name, metrics));
    }
    for (const auto &[name, life] : m_storages.asKeyValueRange()) {
        const model::ItemRef item{aws::storagesKind, name};
        const QList<Metric> classes = sizeMetricsOf(name);
        items.insert(item, classes.isEmpty()
                               ? volumeUsage(name, metrics)
                               : m_month.storedData(classes, life.spans.last(),
                                                    pricesFor(m_configuration, m_meta, m_prices, item),
                                                    metrics, present));
    }
    return items;
}

} // namespace csis::overview
