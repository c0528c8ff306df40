// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/costline.h"
#include "core/model/item.h"
#include "core/overview/metrics.h"

#include <QJsonObject>

namespace csis::overview {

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

    /// The sum of the costs that are known.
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
