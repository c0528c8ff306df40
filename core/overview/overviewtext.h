// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/summary.h"

#include <QCoreApplication>

namespace csis::overview {

/// The words of the overview, which Studio and the CLI share. All of it is plain text.
class OverviewText
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::OverviewText)

public:
    /// As in "2 of 3 running · $1.10 an hour now · about $212 so far this month".
    static QString totals(const Summary &summary);
    static QString soFar(const CostOutlook &outlook);

    static QString type(const DeployedRow &row);
    /// As in "up 6 hours". Empty unless the instance runs.
    static QString uptime(const DeployedRow &row, const QDateTime &now);
    /// When a running instance stops, or why a stopped one did.
    static QString stopping(const DeployedRow &row, const QDateTime &now);
    /// Who is logged in, as a sentence with the age of that knowledge.
    static QString logins(const DeployedRow &row, const QDateTime &now);
    /// Who can reach its SSH port, and where. Empty if the port is closed.
    static QString ssh(const DeployedRow &row);
    /// As in "470 of 500 GiB". Empty if nothing has reported it.
    static QString space(const DeployedRow &row);
    static QString backup(const DeployedRow &row, const QDateTime &now);
    /// What an apply would do to the item. Empty if nothing.
    static QString pending(const DeployedRow &row);
    /// The chart as a sentence.
    static QString use(const DeployedRow &row);

    /// The first few, and how many more there are.
    static QString some(const QStringList &names, const QString &separator = QStringLiteral(", "));
    /// An estimate, without cents once it has two digits.
    static QString roughly(double dollars);
    static QString dateAndTime(const QDateTime &time);
    /// As in "at 19:00" or "on Fri at 19:00", in the user's time zone.
    static QString when(const QDateTime &time, const QDateTime &now);

private:
    static QString pendingOfItem(const events::PendingItem &item);
    static QString pendingOfPerson(const DeployedRow &row);
};

} // namespace csis::overview
