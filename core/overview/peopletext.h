// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/peoplerows.h"

#include <QCoreApplication>
#include <QJsonObject>

namespace csis::overview {

/// The words about a person, which Studio and the CLI share. All of it is plain text.
class PeopleText
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::PeopleText)

public:
    enum class Column : quint8 { Name, Instances, Sudo, Keys, LastLogin, Home, LastDay, Pending };
    static constexpr int columnCount = int(Column::Pending) + 1;

    static QString heading(Column column);
    static QString cell(const PersonRow &person, Column column, const QDateTime &now);

    /// When the login ends, and which instances would not end it. Empty without a last day.
    static QString lastDay(const PersonRow &person, const QDateTime &now);
    /// The columns of a table of accounts. The first is the instance.
    static QStringList accountHeadings();
    /// The other columns: what is known about one account, and how old that knowledge is.
    static QStringList accountCells(const PersonRow::Account &account, const QDateTime &now);
    /// Which instances the last logins and the homes are from. Empty while nobody has a deployed account.
    static QString sources(const QList<PersonRow> &people, const QDateTime &now);
    static QString day(QDate date);

    static QJsonObject toJson(const PersonRow &person);

private:
    static QString ago(const QDateTime &time, const QDateTime &now);
    static QString lastLoginCell(const PersonRow &person, const QDateTime &now);
    static QString lastDayCell(const PersonRow &person);
};

} // namespace csis::overview
