// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/cost/estimate.h"
#include "core/meta/records.h"
#include "core/operations/deployment.h"
#include "core/overview/usage.h"

namespace csis::overview {

/// Estimates what the instances and EBS volumes have cost this month: running hours times the price, and
/// volumes by their age.
class UsageEstimator
{
public:
    /// The metrics of each ID that CloudWatch has answered for.
    using Metrics = QHash<QString, HourlyUse>;

    /// `instances` are as EC2 reports them now. With `names`, only those items count.
    UsageEstimator(const config::Configuration &configuration, const meta::MetaState &meta,
                   cost::PriceBook prices, QList<operations::InstanceStatus> instances, QDateTime now,
                   const QStringList &names = {});

    /// The instances, those that they replaced, and the volumes that are not mounted, by their IDs.
    QMap<QString, model::ItemRef> neededMetrics() const;
    QMap<model::ItemRef, ItemUsage> estimate(const Metrics &metrics) const;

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
    };

    QList<Generation> generationsOf(const QString &name) const;
    const operations::InstanceStatus *liveOf(const Generation &generation) const;
    std::optional<QMap<qint64, double>> runningHours(const Generation &generation,
                                                     const Metrics &metrics) const;
    ItemUsage instanceUsage(const QString &name, const Metrics &metrics) const;
    std::optional<ItemUsage> volumeUsage(const QString &name, const Metrics &metrics) const;
    double shareOfMonth(const QDateTime &from, const QDateTime &until) const;

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    cost::PriceBook m_prices;
    QList<operations::InstanceStatus> m_instances;
    QDateTime m_now;
    QMap<QString, QList<Generation>> m_generations;
    QStringList m_volumes;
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
