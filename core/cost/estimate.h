// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/costline.h"
#include "core/model/item.h"

namespace csis::config {
struct Configuration;
}
namespace csis::meta {
struct MetaState;
}

namespace csis::cost {

/// What an instance, a storage or the endpoints of a runtime cost.
struct ItemCost
{
    model::ItemRef item;
    QString title;           ///< the item's name as written
    double monthly = 0;      ///< US dollars, of the lines that have a quantity and a rate
    bool hasUnknown = false; ///< a line has no rate, or was not measured
    bool hasUsage = false;   ///< a line has a rate, but its quantity depends on usage
    QList<CostLine> lines;

    /// Whether it is an instance that stops by itself, but may be kept running all month.
    bool isUpperLimit() const;

    friend bool operator==(const ItemCost &, const ItemCost &) = default;
};

/// What a project costs once it is applied as declared.
struct Estimate
{
    QList<ItemCost> items; ///< instances, storages and runtimes; only those that cost something
    double monthly = 0;
    bool hasUnknown = false;
    bool hasUsage = false;
    std::optional<double> budget;
    QStringList sources;                        ///< where the prices are from, a sentence for each region
    QHash<model::ItemRef, qsizetype> positions; ///< in `items`

    /// Adds to `items` and to the totals.
    void append(ItemCost cost);
    bool isOverBudget() const;
    /// Null for an item that costs nothing.
    const ItemCost *find(const model::ItemRef &item) const;

    friend bool operator==(const Estimate &, const Estimate &) = default;
};

/// What AWS reports about the deployed items.
struct Reported
{
    /// By the YAML's keys. A value counts if it is not the one that was applied.
    using Settings = QMap<model::ItemRef, QMap<QString, QString>>;

    Settings settings = {};
    QMap<model::ItemRef, QList<CostLine>> measured = {}; ///< stored data and CPU credits, without rates
};

Estimate estimate(const config::Configuration &configuration, const meta::MetaState &meta,
                  const PriceBook &prices, const Reported &reported = {});

/// What these items cost as they are deployed.
Estimate estimateApplied(const config::Configuration &configuration, const meta::MetaState &meta,
                         const PriceBook &prices, const QList<model::ItemRef> &items,
                         const Reported &reported = {});

} // namespace csis::cost
