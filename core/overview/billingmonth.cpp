// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/billingmonth.h"

#include "core/cost/products.h"

#include <QTimeZone>

#include <algorithm>

namespace csis::overview {
namespace {

constexpr double bytesPerStoredGibibyte = 1 << 30;

} // namespace

QList<Metric> sizeMetrics(const QString &id, cost::Meter meter)
{
    QList<Metric> metrics;
    for (const cost::StorageClass &one : cost::storageClasses()) {
        if (one.meter == meter)
            metrics.append({id, meter, one.variant});
    }
    return metrics;
}

BillingMonth BillingMonth::earlier(QDate day)
{
    return {startOfMonth(day.startOfDay(QTimeZone::UTC)).addMonths(1).addSecs(-1), true};
}

QDate BillingMonth::oldest(const QDateTime &now)
{
    constexpr int keptDays = 455;
    return startOfMonth(now.addDays(-keptDays)).addMonths(1).date();
}

QMap<QDate, double> BillingMonth::shares(const Span &span) const
{
    const QDateTime first = start();
    const auto length = double(first.secsTo(first.addMonths(1)));
    const QDateTime last = span.until.isValid() ? std::min(span.until, m_end) : m_end;
    QMap<QDate, double> days;
    for (QDateTime from = span.from.isValid() ? std::max(span.from.toUTC(), first) : first; from < last;) {
        const QDateTime midnight = from.date().addDays(1).startOfDay(QTimeZone::UTC);
        days.insert(from.date(), double(from.secsTo(std::min(midnight, last))) / length);
        from = midnight;
    }
    return days;
}

void BillingMonth::charge(ItemUsage &usage, cost::Meter meter, std::optional<double> monthly,
                          const Span &span) const
{
    const QMap<QDate, double> days = shares(span);
    for (const auto &[day, share] : days.asKeyValueRange())
        usage.charge(meter, day, monthly, share);
    if (!span.until.isValid())
        usage.monthlyAtRest += monthly.value_or(0);
}

std::optional<ItemUsage> BillingMonth::reportedData(const QList<Metric> &classes, const Span &span,
                                                    const cost::PriceTable &table,
                                                    const MetricValues &metrics) const
{
    const cost::Meter meter = classes.first().meter;
    const QDateTime last = span.until.isValid() ? span.until : m_end;
    ItemUsage usage{.cost = 0};
    double bytes = 0;
    bool isReported = false;
    for (const Metric &metric : classes) {
        const auto sizes = metrics.constFind(metric);
        if (sizes == metrics.cend())
            return std::nullopt;
        isReported |= !sizes->isEmpty();
        const std::optional<double> rate = table.rate(meter, metric.storageClass);
        // A size holds until the next report. A class that has become empty gets no more reports.
        for (auto report = sizes->cbegin(); report != sizes->cend(); ++report) {
            const bool isLast = std::next(report) == sizes->cend();
            const QDateTime from = startOfHour(report.key());
            const QDateTime next = isLast ? last : startOfHour(std::next(report).key());
            const bool holds = hourOf(next) - report.key() <= storageReportHours;
            const double size = report->amount / bytesPerStoredGibibyte;
            if (size <= 0)
                continue;
            charge(usage, meter, rate.transform([size](double one) { return one * size; }),
                   {from, holds ? next : from.addDays(1)});
            if (isLast && holds) {
                usage.measured.append({meter, metric.storageClass, size});
                bytes += report->amount;
            }
        }
    }
    // S3 reports nothing for an empty bucket, but also nothing at first for a new one.
    const bool isNew = span.from.isValid() && hourOf(m_end) - hourOf(span.from) <= storageReportHours;
    if (!isReported && (meter != cost::Meter::Bucket || isNew))
        return std::nullopt;
    usage.storedBytes = qint64(bytes);
    return usage;
}

ItemUsage BillingMonth::storedData(const QList<Metric> &classes, const Span &span,
                                   const cost::PriceTable &table, const MetricValues &metrics,
                                   const PresentSizes &present) const
{
    const cost::Meter meter = classes.first().meter;
    const bool isPresent = !m_isEarlier && present.contains(classes.first());
    const std::optional<ItemUsage> reported = reportedData(classes, span, table, metrics);
    if (!reported && !isPresent)
        return {.measured = {{.meter = meter, .purpose = cost::CostLine::Purpose::Unmeasured}}};
    ItemUsage usage = reported.value_or(ItemUsage{.cost = 0});
    if (isPresent) {
        double bytes = 0;
        usage.measured.clear();
        for (const Metric &metric : classes) {
            bytes += present.value(metric);
            if (const double size = present.value(metric) / bytesPerStoredGibibyte; size > 0)
                usage.measured.append({meter, metric.storageClass, size});
        }
        usage.storedBytes = qint64(bytes);
    }
    for (cost::CostLine line : std::as_const(usage.measured)) {
        line.rate = table.rate(meter, line.variant);
        if (!reported)
            charge(usage, meter, line.monthly(), span);
        else if (!span.until.isValid())
            usage.monthlyAtRest += line.monthly().value_or(0);
    }
    if (usage.measured.isEmpty())
        usage.measured = {{meter, {}, 0}};
    return usage;
}

} // namespace csis::overview
