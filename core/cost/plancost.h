// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/costline.h"
#include "core/cost/prices.h"
#include "core/gate/detailedplan.h"

#include <QStringList>

namespace csis::cost {

/// How a change affects the monthly cost.
struct Difference
{
    double monthly = 0;
    bool addsUsage = false;    ///< a usage-based charge begins
    bool removesUsage = false; ///< one ends
    bool hasUnknown = false;   ///< a charge with an unknown price changes

    bool isEmpty() const;
    Difference &operator+=(const Difference &other);
    friend bool operator==(const Difference &, const Difference &) = default;
};

/// A line that is in both lists makes no difference, even if its price is unknown.
Difference differenceOf(QList<CostLine> before, const QList<CostLine> &after, const PriceTable &table);

/// The differences that one plan makes.
struct PlanCost
{
    QMap<QString, Difference> differences; ///< by address; a schedule counts for its instance
    QStringList sources;                   ///< where the prices are from
};

/// Compares the values before and after each change of a resource type that the project's modules have.
PlanCost planCost(const gate::DetailedPlan &plan, const PriceBook &prices);

} // namespace csis::cost
