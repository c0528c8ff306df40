// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/estimate.h"
#include "core/cost/instancetypes.h"
#include "core/cost/plancost.h"

#include <QCoreApplication>

namespace csis::cost {

/// The wording of costs, shared by the command line, Markdown and Studio. All of it is plain text.
class CostText
{
    Q_DECLARE_TR_FUNCTIONS(csis::cost::CostText)
public:
    /// For example "$61.20/month", "up to $61.20/month + usage", "usage-based" or "unknown".
    static QString amount(const ItemCost &cost);
    static QString amount(const Estimate &estimate);
    /// For example "$1,234.50".
    static QString money(double value);
    /// One line for each charge, with its rate.
    static QStringList details(const ItemCost &cost);
    /// The source, region and date of the prices.
    static QString source(const Estimate &estimate);
    static QString source(const PriceBook &prices, const QString &region);
    /// Empty unless the estimate exceeds the budget.
    static QString budgetWarning(const Estimate &estimate);
    /// What the whole account has spent this month.
    static QString spending(std::optional<double> spent, double limit);
    /// For example "+$8.00/month".
    static QString difference(double monthly);
    /// The same with what has no amount, as in "+$8.00/month + usage".
    static QString difference(const Difference &change);
    /// The two parts of describe(). `hourly` is nothing if the price is unknown.
    static QString hardware(const InstanceType &type);
    static QString price(std::optional<double> hourly);

private:
    static QString amount(double monthly, bool hasUsage, bool hasUnknown);
    static QString label(const CostLine &line);
    static QString charge(const CostLine &line);
};

} // namespace csis::cost
