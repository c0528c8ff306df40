// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/cost/costtext.h"

#include <QLocale>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::cost {
namespace {

// Rounds half a cent up, whichever way the binary fraction falls.
double toCents(double dollars)
{
    return std::round(std::round(dollars * 1e6) / 1e4) / 100;
}

QString number(double value, int fewestDecimals, int mostDecimals)
{
    static const QLocale english(QLocale::English, QLocale::UnitedStates);
    QString text = english.toString(value, 'f', mostDecimals);
    for (int decimals = mostDecimals; decimals > fewestDecimals && text.endsWith(u'0'); --decimals)
        text.chop(1);
    return text.endsWith(u'.') ? text.chopped(1) : text;
}

QString dollars(double value)
{
    return u'$' + number(toCents(value), 2, 2);
}

} // namespace

QString CostText::money(double value)
{
    return dollars(value);
}

QString CostText::amount(double monthly, bool hasUsage, bool hasUnknown)
{
    QStringList parts;
    if (monthly > 0 || (!hasUsage && !hasUnknown))
        parts.append(tr("%1/month").arg(dollars(monthly)));
    if (hasUsage)
        parts.append(parts.isEmpty() ? tr("usage-based") : tr("usage"));
    if (hasUnknown)
        parts.append(tr("unknown"));
    return parts.join(" + "_L1);
}

QString CostText::amount(const ItemCost &cost)
{
    if (!cost.hasUnknown &&
        std::ranges::contains(cost.lines, CostLine::Purpose::StartedByHand, &CostLine::purpose)) {
        double hourly = 0;
        for (const CostLine &line : cost.lines)
            hourly += line.quantity ? 0 : line.rate.value_or(0);
        return tr("%1/month + %2/hour").arg(dollars(cost.monthly), u'$' + number(hourly, 2, 3));
    }
    const QString text = amount(cost.monthly, cost.hasUsage, cost.hasUnknown);
    return cost.isUpperLimit() ? tr("up to %1").arg(text) : text;
}

QString CostText::amount(const Estimate &estimate)
{
    return amount(estimate.monthly, estimate.hasUsage, estimate.hasUnknown);
}

QString CostText::label(const CostLine &line)
{
    using enum CostLine::Purpose;
    switch (line.purpose) {
    case Scheduled:
        return tr("%1 on a schedule").arg(line.variant);
    case StartedByHand:
        return tr("%1, only when someone starts it").arg(line.variant);
    case StopsWhenIdle:
        return tr("%1, if it is never idle").arg(line.variant);
    case Ephemeral:
        return tr("%1, ephemeral").arg(line.variant);
    case RootVolume:
        return tr("Root volume");
    case AssumedRootVolume:
        return tr("Root volume (assumed size)");
    case Backup:
        return tr("Backups");
    case Archive:
        return tr("Snapshot");
    case Plain:
    case Unmeasured:
        break;
    }
    switch (line.meter) {
    case Meter::Instance:
        break;
    case Meter::Volume:
        return tr("%1 volume").arg(line.variant);
    case Meter::Iops:
        return tr("Provisioned IOPS");
    case Meter::Throughput:
        return tr("Provisioned throughput");
    case Meter::Snapshot:
        return tr("Snapshot");
    case Meter::FileSystem:
        return line.variant.isEmpty() ? tr("EFS Standard storage") : tr("EFS storage (%1)").arg(line.variant);
    case Meter::FileSystemBackup:
        return tr("Backups");
    case Meter::Bucket:
        return line.variant.isEmpty() ? tr("S3 Standard storage") : tr("S3 storage (%1)").arg(line.variant);
    case Meter::Endpoint:
        return tr("SSM endpoints, if bootstrap creates them");
    case Meter::EndpointData:
        return tr("Data through the endpoints");
    case Meter::PublicAddress:
        return tr("Public IPv4 address");
    case Meter::FixedAddress:
        return tr("Fixed address, also while stopped");
    case Meter::CpuCredits:
        return tr("Surplus CPU credits, at the recent load");
    }
    return line.variant;
}

QString CostText::charge(const CostLine &line)
{
    if (!line.rate)
        return tr("price unknown");
    if (line.purpose == CostLine::Purpose::Unmeasured)
        return tr("amount unknown");
    const QString rate = u'$' + number(*line.rate, 2, 6);
    const bool isHourly = line.meter == Meter::Instance || line.meter == Meter::Endpoint ||
                          line.meter == Meter::PublicAddress || line.meter == Meter::FixedAddress;
    if (!line.quantity) {
        if (line.meter == Meter::EndpointData)
            return tr("%1 per GiB").arg(rate);
        return isHourly ? tr("%1 per hour").arg(rate) : tr("%1 per GiB-month").arg(rate);
    }
    QString pattern = tr("%1 GiB × %2 = %3");
    if (isHourly)
        pattern = tr("%1 hours × %2 = %3");
    else if (line.meter == Meter::Iops)
        pattern = tr("%1 IOPS × %2 = %3");
    else if (line.meter == Meter::Throughput)
        pattern = tr("%1 MiB/s × %2 = %3");
    else if (line.meter == Meter::CpuCredits)
        pattern = tr("%1 vCPU-hours × %2 = %3");
    return pattern.arg(number(*line.quantity, 0, 1), rate, dollars(*line.quantity * *line.rate));
}

QStringList CostText::details(const ItemCost &cost)
{
    QStringList lines;
    for (const CostLine &line : cost.lines)
        lines.append(tr("%1: %2").arg(label(line), charge(line)));
    return lines;
}

QString CostText::source(const Estimate &estimate)
{
    return estimate.sources.join(u' ');
}

QString CostText::source(const PriceBook &prices, const QString &region)
{
    const PriceTable &table = prices.tableFor(region);
    QStringList sources;
    for (const PriceTable::Source &one : table.sources)
        sources.append(u"%1, %2"_s.arg(one.name, one.date.toString(Qt::ISODate)));
    const QString credit = sources.join("; "_L1);
    if (prices.fetched(region))
        return tr("On-demand prices for %1 (%2).").arg(region, credit);
    if (region == table.region || region.isEmpty())
        return tr("Bundled on-demand prices for %1 (%2).").arg(table.region, credit);
    return tr("Bundled on-demand prices for %1 (%2); those for %3 have not been fetched and may differ.")
        .arg(table.region, credit, region);
}

QString CostText::spending(std::optional<double> spent, double limit)
{
    return spent ? tr("This account has spent %1 of %2 this month.").arg(dollars(*spent), dollars(limit))
                 : tr("What this account has spent this month is unknown.");
}

QString CostText::budgetWarning(const Estimate &estimate)
{
    if (!estimate.budget || !estimate.isOverBudget())
        return {};
    return (std::ranges::any_of(estimate.items, &ItemCost::isUpperLimit)
                ? tr("If the instances run all month, the estimate of %1/month exceeds the monthly budget of "
                     "%2 by %3.")
                : tr("The estimate of %1/month exceeds the monthly budget of %2 by %3."))
        .arg(dollars(estimate.monthly), dollars(*estimate.budget),
             dollars(estimate.monthly - *estimate.budget));
}

QString CostText::difference(double monthly)
{
    const QString size = tr("%1/month").arg(dollars(std::abs(monthly)));
    if (toCents(monthly) == 0)
        return size;
    return (monthly > 0 ? u'+' : u'-') + size;
}

QString CostText::difference(const Difference &change)
{
    const bool hasAmount = toCents(change.monthly) != 0 || change.isEmpty();
    QStringList parts;
    if (hasAmount)
        parts.append(difference(change.monthly));
    if (change.addsUsage && change.removesUsage)
        parts.append(tr("± usage"));
    else if (change.addsUsage || change.removesUsage)
        parts.append(change.addsUsage ? tr("+ usage") : tr("- usage"));
    if (change.hasUnknown)
        parts.append(parts.isEmpty() ? tr("unknown") : tr("± unknown"));
    return parts.join(u' ');
}

QString CostText::price(std::optional<double> hourly)
{
    return hourly ? tr("%1/month").arg(dollars(*hourly * hoursPerMonth)) : tr("price unknown");
}

QString CostText::hardware(const InstanceType &type)
{
    QStringList parts;
    if (type.cpus > 0) {
        parts.append(type.cpus == 1 ? tr("1 vCPU") : tr("%1 vCPUs").arg(type.cpus));
        parts.append(tr("%1 GiB").arg(number(type.memoryGiB, 0, 2)));
        if (type.gpus > 0)
            parts.append(type.gpus == 1 ? tr("1 GPU (%1)").arg(type.gpuModel)
                                        : tr("%1 GPUs (%2)").arg(type.gpus).arg(type.gpuModel));
        if (!type.architecture.isEmpty())
            parts.append(type.architecture);
    }
    return parts.join(", "_L1);
}

} // namespace csis::cost
