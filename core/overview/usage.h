// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/costline.h"
#include "core/model/item.h"
#include "core/overview/metrics.h"

#include <QJsonObject>

namespace csis::overview {

/// US dollars by the day in UTC.
using DailyCosts = QMap<QDate, double>;

/// How an instance or a storage was used. A figure that is not known has no value, and is never 0.
struct ItemUsage
{
    std::optional<double> hours = {}; ///< that an instance ran this month, with those that it replaced
    std::optional<double> cost = {};  ///< this month so far, in US dollars
    // The rest is about the observed days.
    std::optional<HourlyUse> hourly = {};
    double measuredHours = 0;
    double busyHours = 0;
    double quietCost = 0;  ///< of the measured hours that were not busy
    bool isUnused = false; ///< a volume that existed throughout, and that no running instance had
    /// A month of its stored data or CPU credits. Not in JSON, which has them in the monthly estimate.
    QList<cost::CostLine> measured = {};

    std::optional<qint64> storedBytes = {};     ///< of a file system or a bucket
    QMap<cost::Meter, DailyCosts> charges = {}; ///< they add up to `cost`
    double monthlyAtRest = 0;                   ///< what it goes on to cost besides its running hours
    double recentHours = 0;                     ///< that an instance ran in the last `recentSpan` hours
    double recentSpan = 0;                      ///< a week, or less if it is younger
    int count = 1;                              ///< of the snapshots that share this entry

    /// Adds to `cost` and `charges`. Without a rate, the cost becomes unknown.
    void charge(cost::Meter meter, QDate day, std::optional<double> rate, double quantity);
    void forgetCost();

    bool operator==(const ItemUsage &) const = default;
};

/// The result of `cost --so-far`.
struct UsageReport
{
    QDateTime read = {};
    QMap<model::ItemRef, ItemUsage> items = {}; ///< with those that were deleted this month
    QString problem = {};                       ///< why CloudWatch did not answer
    bool isDenied = false;
    std::optional<double> accountSpent = {}; ///< what AWS reports for the whole account, if it has a budget
    /// What is billed besides `items`, by operations::BilledResource::kind or "backup". The snapshots and
    /// backups of an instance or a storage have its name.
    QMap<model::ItemRef, ItemUsage> others = {};
    QString othersProblem = {};  ///< why `others` may be incomplete
    bool isEarlierMonth = false; ///< `read` is then the last second of that month
    QStringList sources = {};    ///< of the prices

    /// The sum of the known costs of `items`.
    double knownCost() const;
    /// The names of the items whose cost is not.
    QStringList unknownNames() const;

    /// The value of `so_far`.
    QJsonObject toJson() const;
    /// Reads the whole output of the command. Nothing if that has no report.
    static std::optional<UsageReport> fromOutput(const QByteArray &json);

    bool operator==(const UsageReport &) const = default;
};

} // namespace csis::overview
