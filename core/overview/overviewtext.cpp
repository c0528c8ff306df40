// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/overviewtext.h"

#include "core/base/remedies.h"
#include "core/cost/costtext.h"
#include "core/model/timetable.h"
#include "core/pending/changetext.h"
#include "core/pending/rowtext.h"

#include <QLocale>

#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::overview {

QString OverviewText::totals(const Summary &summary)
{
    const auto &[instances, running, unknown, hourly] = summary.totals;
    QStringList parts;
    if (unknown > 0 && unknown == instances)
        parts << tr("It is not known what runs");
    else if (unknown > 0)
        parts << tr("%1 of %2 running, %3 unknown").arg(running).arg(instances).arg(unknown);
    else
        parts << (instances == 0 ? tr("No instances") : tr("%1 of %2 running").arg(running).arg(instances));
    if (hourly)
        parts << tr("%1 an hour now").arg(cost::CostText::money(*hourly));
    if (summary.facts.usage.read.isValid())
        parts << soFar(summary.outlook);
    return parts.join(u" · "_s);
}

QString OverviewText::soFar(const CostOutlook &outlook)
{
    if (!outlook.soFar)
        return tr("cost so far unknown");
    return (outlook.isPartial ? tr("at least %1 so far this month") : tr("about %1 so far this month"))
        .arg(roughly(*outlook.soFar));
}

QString OverviewText::type(const DeployedRow &row)
{
    if (row.isPerson())
        return row.hasSudo ? tr("Administrator") : tr("User");
    if (row.item.kind == "instances"_L1)
        return row.resized ? row.resized->actual : row.actualType.isEmpty() ? row.size : row.actualType;
    return u"%1 %2"_s.arg(row.type.toUpper(), row.resized ? row.resized->actual + u" GiB"_s : row.size)
        .trimmed();
}

QString OverviewText::uptime(const DeployedRow &row, const QDateTime &now)
{
    constexpr int hoursPerDay = 24;
    if (row.state != "running"_L1 || !row.since.isValid())
        return {};
    const qint64 minutes = std::max<qint64>(row.since.secsTo(now), 0) / 60;
    const qint64 hours = minutes / minutesPerHour;
    return hours < 2                 ? tr("up %1 min").arg(minutes)
           : hours / hoursPerDay < 2 ? tr("up %1 hours").arg(hours)
                                     : tr("up %1 days").arg(hours / hoursPerDay);
}

QString OverviewText::stopping(const DeployedRow &row, const QDateTime &now)
{
    if (row.state.startsWith("stop"_L1)) {
        const QDateTime time = QDateTime::fromString(row.stopReason.time, Qt::ISODate);
        return time.isValid() ? tr("It stopped itself %1, when it was idle.").arg(when(time, now))
                              : row.stopReason.text();
    }
    if (!row.isInstance() || !row.isRunning() || row.hasOnlyStatus)
        return {};
    const QDateTime stop = row.schedule ? nextStop(*row.schedule, now) : QDateTime();
    if (stop.isValid())
        return (row.idleMinutes > 0 ? tr("stops when idle, or %1") : tr("stops %1")).arg(when(stop, now));
    if (row.hasLostSchedule)
        return tr("its schedule was changed in AWS");
    if (row.idleMinutes > 0)
        return tr("stops after %1 idle minutes").arg(row.idleMinutes);
    return row.areSettingsKnown ? tr("does not stop by itself") : tr("schedule not recorded");
}

QString OverviewText::logins(const DeployedRow &row, const QDateTime &now)
{
    if (!row.loggedIn)
        return row.loginsProblem.isEmpty() ? tr("It is not known who is logged in to %1.").arg(row.item.name)
                                           : tr("It is not known who is logged in to %1: %2")
                                                 .arg(row.item.name, withoutCodeMarks(row.loginsProblem));
    const QString time = when(QDateTime::fromString(row.report.time, Qt::ISODate), now);
    return row.loggedIn->isEmpty()
               ? tr("Nobody was logged in to %1 %2.").arg(row.item.name, time)
               : tr("Logged in to %1 %2: %3.").arg(row.item.name, time, row.loggedIn->join(u", "_s));
}

QString OverviewText::ssh(const DeployedRow &row)
{
    if (!row.ssh)
        return {};
    const QString ranges = pending::ChangeText::ranges(listValue(row.ssh->ranges));
    return row.ssh->address.isEmpty() ? tr("SSH is open to %1, but it has no fixed address yet.").arg(ranges)
                                      : tr("SSH is open to %1 at %2.").arg(ranges, row.ssh->address);
}

QString OverviewText::space(const DeployedRow &row)
{
    constexpr double bytesPerGiB = 1 << 30;
    if (row.disk && row.percentUsed() && row.type != "efs"_L1)
        return tr("%1 of %2 GiB")
            .arg(qRound(double(row.disk->used) / bytesPerGiB))
            .arg(qRound(double(row.disk->total) / bytesPerGiB));
    return row.usage && row.usage->storedBytes ? QLocale().formattedDataSize(*row.usage->storedBytes, 1)
                                               : QString();
}

QString OverviewText::backup(const DeployedRow &row, const QDateTime &now)
{
    if (!row.isDeployed || row.isInstance() || row.isPerson())
        return {};
    if (row.snapshots && !row.snapshots->isEmpty())
        return tr("backed up %1").arg(when(row.snapshots->first().taken, now));
    if (!row.snapshots && row.isVolume())
        return tr("backups not read");
    if (!row.areSettingsKnown)
        return tr("backups not recorded");
    return !row.hasBackups ? tr("backups off")
           : row.snapshots ? tr("no backup yet")
                           : tr("backups on, not checked");
}

QString OverviewText::pendingOfItem(const events::PendingItem &item)
{
    const QString edits = some(pending::RowText::texts(item), u"; "_s);
    const QString advice = withoutCodeMarks(pending::RowText::advice(item).sentence);
    if (item.action != events::PendingItem::Action::Update || edits.isEmpty())
        return pending::RowText::describe(item, u" · "_s);
    if (!pending::isApplicable(item))
        return advice + u' ' + pending::ChangeText::tr("Changes: %1.").arg(edits);
    return tr("Apply: %1").arg(advice.isEmpty() ? edits : edits + u". "_s + advice);
}

QString OverviewText::pendingOfPerson(const DeployedRow &row)
{
    QStringList steps;
    for (const events::PendingItem &item : row.pending) {
        const bool losesLogin =
            item.access.contains(AccessChange{row.item.name, AccessChange::Kind::LosesLogin});
        if (item.ref() == row.item)
            steps.append(pendingOfItem(item));
        else if (item.access.isEmpty() || item.waitsForStart() || !item.obstacle.isEmpty())
            steps.append(withoutCodeMarks(pending::RowText::advice(item).sentence));
        else
            steps.prepend(losesLogin ? tr("Apply to revoke the access") : tr("Apply to change the access"));
    }
    return steps.value(0);
}

QString OverviewText::pending(const DeployedRow &row)
{
    if (!row.formerName.isEmpty() && (row.isPerson() || row.pending.isEmpty()))
        return tr("Apply to rename it from %1").arg(row.formerName);
    if (row.isPerson())
        return pendingOfPerson(row);
    if (!row.isDeployed && row.pending.value(0).obstacle.isEmpty())
        return tr("Apply to create it");
    return row.pending.isEmpty() ? QString() : pendingOfItem(row.pending.first());
}

QString OverviewText::use(const DeployedRow &row)
{
    if (!row.usage || !row.usage->hourly)
        return tr("Its running hours are unknown.");
    if (row.usage->hourly->isEmpty())
        return row.isRunning() ? tr("CloudWatch has no metrics of it yet.")
                               : tr("It has not run in %1 days.").arg(observedDays);
    return tr("It ran %1 h in %2 days, and its CPU was busy for %3 h.")
        .arg(qRound(row.usage->measuredHours))
        .arg(observedDays)
        .arg(qRound(row.usage->busyHours));
}

QString OverviewText::some(const QStringList &names, const QString &separator)
{
    constexpr qsizetype most = 3;
    return names.size() <= most + 1
               ? names.join(separator)
               : tr("%1 and %2 more")
                     .arg(names.first(most).join(separator), QString::number(names.size() - most));
}

QString OverviewText::roughly(double dollars)
{
    constexpr double twoDigits = 10;
    return dollars < twoDigits ? cost::CostText::money(dollars)
                               : cost::CostText::money(std::round(dollars)).section(u'.', 0, 0);
}

QString OverviewText::dateAndTime(const QDateTime &time)
{
    return QLocale().toString(time.toLocalTime(), u"d MMM yyyy, HH:mm"_s);
}

QString OverviewText::when(const QDateTime &time, const QDateTime &now)
{
    constexpr int daysWithOwnNames = 6;
    const QDateTime local = time.toLocalTime();
    const qint64 days = std::abs(local.daysTo(now.toLocalTime()));
    const QString clock = local.toString(u"HH:mm");
    if (days == 0)
        return tr("at %1").arg(clock);
    return tr("on %1 at %2")
        .arg(QLocale().toString(local.date(), days <= daysWithOwnNames ? u"ddd" : u"d MMM yyyy"), clock);
}

} // namespace csis::overview
