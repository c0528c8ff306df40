// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/cost/estimate.h"
#include "core/meta/records.h"
#include "core/operations/deployment.h"
#include "core/overview/billingmonth.h"

namespace csis::overview {

/// Estimates what the instances and storages have cost in a month: running hours and CPU credits, volumes by
/// their age, and buckets and file systems by what they have stored.
class UsageEstimator
{
public:
    using Metrics = MetricValues;

    /// `status` is what EC2 reports now. With `names`, only those items count.
    UsageEstimator(const config::Configuration &configuration, const meta::MetaState &meta,
                   cost::PriceBook prices, const operations::DeploymentStatus &status, BillingMonth month,
                   const QStringList &names = {});
    /// For this month, until `now`.
    UsageEstimator(const config::Configuration &configuration, const meta::MetaState &meta,
                   cost::PriceBook prices, const operations::DeploymentStatus &status, const QDateTime &now,
                   const QStringList &names = {})
        : UsageEstimator(configuration, meta, std::move(prices), status, BillingMonth::until(now), names)
    {
    }

    /// Of the instances, those that they replaced, the volumes that are not mounted, and the other storages.
    QMap<Metric, model::ItemRef> neededMetrics() const;
    QMap<model::ItemRef, ItemUsage> estimate(const Metrics &metrics, const PresentSizes &present = {}) const;

private:
    /// One EC2 instance that had an item's name.
    struct Generation
    {
        QString id;
        QDateTime opened;                          ///< invalid if it is not recorded
        QDateTime closed;                          ///< invalid while it exists
        QString type;                              ///< the last one
        QMap<QDateTime, QString> formerTypes = {}; ///< by their ends

        QString typeAt(qint64 hour) const;
        /// Empty unless one of its types has CPU credits.
        QString burstableFamily() const;
    };

    /// When a storage existed.
    struct Lifetime
    {
        QList<BillingMonth::Span> spans; ///< those that reach into the month
        QDateTime since;                 ///< its last change of state; invalid if none is recorded
        bool exists = false;
    };

    QList<Generation> generationsOf(const QString &name) const;
    const operations::InstanceStatus *liveOf(const Generation &generation) const;
    std::optional<QMap<qint64, double>> runningHours(const Generation &generation,
                                                     const Metrics &metrics) const;
    ItemUsage instanceUsage(const QString &name, const Metrics &metrics) const;
    void addCpuCredits(ItemUsage &usage, const QString &name, const Metrics &metrics) const;
    Lifetime lifetimeOf(const meta::StorageRecord &storage) const;
    ItemUsage volumeUsage(const QString &name, const Metrics &metrics) const;
    QList<Metric> sizeMetricsOf(const QString &name) const;
    void chargeAtRest(ItemUsage &usage, const model::ItemRef &item, BillingMonth::Span span) const;
    void addRecentUse(ItemUsage &usage, const QList<Generation> &generations, const Metrics &metrics) const;

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    meta::MetaState m_withAllVolumes; ///< a volume that is gone has the price that it had
    cost::Reported::Settings m_inAws;
    cost::PriceBook m_prices;
    QList<operations::InstanceStatus> m_instances;
    BillingMonth m_month;
    QDateTime m_now; ///< the end of `m_month`
    QMap<QString, QList<Generation>> m_generations;
    QMap<QString, Lifetime> m_storages; ///< those that existed this month
    QMap<QString, QString> m_unmounted; ///< IDs by name
    cost::Estimate m_applied;
};

/// The prices in the region of a deployed item.
const cost::PriceTable &pricesFor(const config::Configuration &configuration, const meta::MetaState &meta,
                                  const cost::PriceBook &prices, const model::ItemRef &item);
/// What an instance of this type costs in an hour that it runs, with its public address. `applied` may be
/// null.
std::optional<double> hourlyRate(const cost::PriceTable &table, const QString &type,
                                 const cost::ItemCost *applied);
/// The time in a run's ID, which does not name its time zone.
QDateTime timeOfRun(const QString &run);

} // namespace csis::overview
