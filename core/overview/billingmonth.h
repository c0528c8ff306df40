// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/usage.h"

namespace csis::overview {

/// The hourly values of the metrics that CloudWatch has answered for.
using MetricValues = QMap<Metric, HourlyUse>;
/// The bytes that EFS reports for each storage class right now.
using PresentSizes = QMap<Metric, double>;

/// One metric for each storage class of a bucket or a file system.
QList<Metric> sizeMetrics(const QString &id, cost::Meter meter);

/// A month in UTC, from its start to the time up to which its cost is wanted.
class BillingMonth
{
public:
    /// When something existed. An invalid end is open.
    struct Span
    {
        QDateTime from = {};
        QDateTime until = {};
    };

    static BillingMonth until(const QDateTime &now) { return {now.toUTC(), false}; }
    /// The whole month that has this day.
    static BillingMonth earlier(QDate day);
    /// The first day of the oldest month that CloudWatch still has whole.
    static QDate oldest(const QDateTime &now);

    QDateTime start() const { return startOfMonth(m_end); }
    const QDateTime &end() const { return m_end; }
    bool isEarlier() const { return m_isEarlier; }
    /// The part of the whole month that `span` takes on each day.
    QMap<QDate, double> shares(const Span &span) const;

    /// Adds a monthly price for the days of `span`. Without a price, the cost becomes unknown.
    void charge(ItemUsage &usage, cost::Meter meter, std::optional<double> monthly, const Span &span) const;
    /// What a bucket or a file system has cost. Without metrics, its present size counts for the whole span.
    ItemUsage storedData(const QList<Metric> &classes, const Span &span, const cost::PriceTable &table,
                         const MetricValues &metrics, const PresentSizes &present) const;

private:
    BillingMonth(QDateTime end, bool isEarlier) : m_end(std::move(end)), m_isEarlier(isEarlier) {}

    std::optional<ItemUsage> reportedData(const QList<Metric> &classes, const Span &span,
                                          const cost::PriceTable &table, const MetricValues &metrics) const;

    QDateTime m_end;
    bool m_isEarlier;
};

} // namespace csis::overview
