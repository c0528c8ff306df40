// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/deployedrows.h"

namespace csis::overview {

/// This month's cost in US dollars. A figure that is not known has no value.
struct CostOutlook
{
    std::optional<double> soFar = {};
    std::optional<double> forecast = {};     ///< for the whole month
    std::optional<double> limit = {};        ///< the project's budget
    std::optional<double> accountSpent = {}; ///< what AWS reports for the whole account
    bool isPartial = false;                  ///< the cost of something is unknown, and is left out
    QDate usedUp = {}; ///< the day of this month on which the forecast reaches `limit`, if there is one
    QString largestItem = {}; ///< in the forecast
    int largestPercent = 0;

    bool operator==(const CostOutlook &) const = default;
};

/// `facts.usage` comes from runs::readMonthCost().
CostOutlook costOutlook(const Facts &facts, const QList<DeployedRow> &rows);

} // namespace csis::overview
