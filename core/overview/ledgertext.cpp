// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/ledgertext.h"

#include "core/cost/costtext.h"

#include <QLocale>

using namespace Qt::StringLiterals;

namespace csis::overview {

QString LedgerText::month(QDate day)
{
    return u"%1 %2"_s.arg(QLocale().standaloneMonthName(day.month()), QString::number(day.year()));
}

QString LedgerText::day(QDate day)
{
    //: The format of a day and its month
    return QLocale().toString(day, tr("d MMMM"));
}

QString LedgerText::amount(std::optional<double> dollars)
{
    return dollars ? cost::CostText::money(*dollars) : tr("unknown");
}

QString LedgerText::title(const LedgerLine &line)
{
    if (line.item.kind == "backup"_L1)
        return tr("Backups of %1").arg(line.item.name);
    return line.item.kind == "snapshot"_L1 ? tr("Snapshots: %1").arg(line.item.name) : line.item.name;
}

QString LedgerText::detail(const LedgerLine &line)
{
    const QHash<QString, QString> kinds{
        {u"instances"_s, tr("Instance")},
        {u"storages"_s, tr("Storage")},
        {u"ebs"_s, tr("EBS volume")},
        {u"efs"_s, tr("EFS file system")},
        {u"s3"_s, tr("S3 bucket")},
        {u"backup"_s, tr("AWS Backup")},
        {u"snapshot"_s, line.usage.count == 1 ? tr("1 snapshot") : tr("%1 snapshots").arg(line.usage.count)},
        {u"address"_s, tr("Fixed address")},
        {u"endpoint"_s, tr("VPC endpoint")},
        {u"image"_s, tr("AMI")},
        {u"bucket"_s, tr("S3 bucket")},
        {u"file-system"_s, tr("EFS file system")},
        {u"volume"_s, tr("EBS volume")},
        {u"instance"_s, tr("Instance")}};
    const QString type = line.type.isEmpty() ? line.item.kind : line.type;
    QStringList parts{kinds.value(type, type)};
    if (line.usage.hours)
        parts.append(tr("%1 hours").arg(QLocale().toString(*line.usage.hours, 'f', 1)));
    if (line.gibibytes > 0)
        parts.append(tr("%1 GiB").arg(line.gibibytes));
    if (line.usage.storedBytes)
        parts.append(QLocale().formattedDataSize(*line.usage.storedBytes, 1));
    return parts.join(", "_L1);
}

QString LedgerText::charge(cost::Meter meter, bool isInstance)
{
    switch (meter) {
    case cost::Meter::Instance:
        return tr("Running hours");
    case cost::Meter::Volume:
        return isInstance ? tr("Root volume") : tr("Volume");
    case cost::Meter::Iops:
        return tr("Provisioned IOPS");
    case cost::Meter::Throughput:
        return tr("Provisioned throughput");
    case cost::Meter::PublicAddress:
        return tr("Public IPv4 address");
    case cost::Meter::FixedAddress:
        return tr("Fixed address");
    case cost::Meter::CpuCredits:
        return tr("Surplus CPU credits");
    default:
        return cost::meterName(meter); // the others are the only charge of their line
    }
}

QList<std::pair<QString, double>> LedgerText::charges(const LedgerLine &line)
{
    QList<std::pair<QString, double>> parts;
    if (line.usage.charges.size() < 2)
        return parts;
    for (const auto &[meter, days] : line.usage.charges.asKeyValueRange())
        parts.append({charge(meter, line.item.kind == "instances"_L1), sumOf(days)});
    return parts;
}

LedgerText::Figure LedgerText::budget(const Ledger &ledger, double limit)
{
    const CostOutlook &outlook = ledger.outlook;
    Figure figure{tr("Budget"), amount(limit)};
    if (ledger.isEarlierMonth) {
        figure.note = tr("as it is set today");
    } else if (outlook.accountSpent >= limit) {
        figure.note = tr("spent by the whole account");
        figure.isWarning = true;
    } else if (outlook.soFar >= limit) {
        figure.note = tr("exceeded by %1").arg(amount(outlook.soFar.value_or(0) - limit));
        figure.isWarning = true;
    } else if (outlook.usedUp.isValid()) {
        figure.note = tr("used up on %1 at this rate").arg(day(outlook.usedUp));
        figure.isWarning = true;
    } else if (outlook.forecast && !outlook.isPartial) {
        figure.note = tr("%1 to spare at this rate").arg(amount(limit - *outlook.forecast));
    }
    return figure;
}

QList<LedgerText::Figure> LedgerText::figures(const Ledger &ledger)
{
    const CostOutlook &outlook = ledger.outlook;
    const auto total = [&](std::optional<double> dollars) {
        return dollars && outlook.isPartial ? tr("at least %1").arg(amount(dollars)) : amount(dollars);
    };
    QList<Figure> all;
    if (ledger.isEarlierMonth) {
        all.append({month(ledger.month), total(outlook.soFar), tr("estimated at today's prices")});
    } else {
        all.append({tr("So far this month"), total(outlook.soFar), tr("estimated")});
        all.append({tr("Forecast"), total(outlook.forecast),
                    tr("by %1").arg(day(ledger.month.addMonths(1).addDays(-1)))});
    }
    if (outlook.limit)
        all.append(budget(ledger, *outlook.limit));
    if (outlook.accountSpent)
        all.append({tr("Whole account"), amount(outlook.accountSpent), tr("so far, as AWS reports it"),
                    outlook.limit && outlook.accountSpent >= outlook.limit});
    return all;
}

QString LedgerText::basis(const Ledger &ledger)
{
    return tr("These are estimates by the day in UTC, without requests, data transfer, discounts or taxes.") +
           u' ' +
           (ledger.isEarlierMonth
                ? tr("Snapshots, addresses and endpoints that no longer exist are missing.")
                : tr("The forecast follows the schedules and the use of the last seven days."));
}

QString LedgerText::chart(const Ledger &ledger)
{
    QStringList sentences;
    for (const Figure &figure : figures(ledger))
        sentences.append(u"%1: %2 %3"_s.arg(figure.label, figure.amount, figure.note).trimmed() + u'.');
    for (QDate one = ledger.month; ledger.outlook.soFar && one <= ledger.read.date(); one = one.addDays(1))
        sentences.append(u"%1: %2."_s.arg(day(one), amount(ledger.spentOn(one))));
    return sentences.join(u' ');
}

} // namespace csis::overview
