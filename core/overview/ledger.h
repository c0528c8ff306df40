// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/outlook.h"

namespace csis::overview {

/// One billed thing in a month.
struct LedgerLine
{
    model::ItemRef item; ///< a key of UsageReport::items or UsageReport::others
    QString type = {};   ///< of a deployed instance or storage, as in "t3.large" or "efs"
    int gibibytes = 0;   ///< of a volume, if it is known
    ItemUsage usage = {};
    DailyCosts spent = {};
    DailyCosts expected = {};            ///< for the rest of the month
    std::optional<double> forecast = {}; ///< for the whole month; nothing for an earlier one

    bool operator==(const LedgerLine &) const = default;
};

/// What a month has cost and will cost. The Cost tab, `cost` and the CSV all show this.
struct Ledger
{
    QDate month = {}; ///< its first day; invalid if the usage has not been read
    QDateTime read = {};
    bool isEarlierMonth = false;
    QList<LedgerLine> lines = {}; ///< the most expensive first, and the unknown ones last
    CostOutlook outlook = {};

    double spentOn(QDate day) const;
    double expectedOn(QDate day) const;
    /// The value of `month` in the output of `cost --so-far --json`.
    QJsonObject toJson() const;
    /// A row for each day, item and charge. It has no forecast, so that its sum is the cost so far.
    QByteArray toCsv() const;

    bool operator==(const Ledger &) const = default;
};

/// The month of `facts.usage`.
Ledger ledgerOf(const Facts &facts, const QList<DeployedRow> &rows);

/// The first days of the earlier months in which something may have been deployed, newest first.
QList<QDate> earlierMonths(const meta::MetaState &meta, const QDateTime &now);

double sumOf(const DailyCosts &days);

} // namespace csis::overview
