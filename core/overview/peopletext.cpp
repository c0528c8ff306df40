// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/peopletext.h"

#include "core/model/lastday.h"
#include "core/overview/overviewtext.h"

#include <QJsonArray>
#include <QLocale>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

QString homeSizeText(qint64 bytes)
{
    constexpr qint64 gibibyte = qint64(1) << 30;
    return QLocale().formattedDataSize(bytes, bytes < gibibyte ? 0 : 1);
}

bool hasDeployedAccount(const PersonRow &person)
{
    return std::ranges::any_of(person.accounts, &PersonRow::Account::isDeployed);
}

QJsonValue isoTimeOrNull(const QDateTime &time)
{
    return time.isValid() ? QJsonValue(time.toUTC().toString(Qt::ISODate)) : QJsonValue();
}

} // namespace

QString PeopleText::heading(Column column)
{
    const QStringList headings{tr("Person"),     tr("Instances"), tr("Sudo"),     tr("SSH keys"),
                               tr("Last login"), tr("Home"),      tr("Last day"), tr("Pending")};
    return headings.value(int(column));
}

QString PeopleText::cell(const PersonRow &person, Column column, const QDateTime &now)
{
    switch (column) {
    case Column::Name:
        return person.name;
    case Column::Instances:
        return person.instances.isEmpty()    ? tr("no instance")
               : person.instances.size() > 2 ? tr("%1 instances").arg(person.instances.size())
                                             : person.instances.join(u", "_s);
    case Column::Sudo: {
        const auto count = std::ranges::count(person.accounts, true, &PersonRow::Account::hasSudo);
        return count == 0                        ? tr("no")
               : count == person.accounts.size() ? tr("yes")
                                                 : tr("on %1 of %2").arg(count).arg(person.accounts.size());
    }
    case Column::Keys:
        return person.keys == 0 ? tr("no key") : QString::number(person.keys);
    case Column::LastLogin:
        return lastLoginCell(person, now);
    case Column::Home:
        if (!person.homeBytes)
            return hasDeployedAccount(person) ? tr("unknown") : QString();
        return (person.isHomeComplete ? QString() : u"≥ "_s) + homeSizeText(*person.homeBytes);
    case Column::LastDay:
        return lastDayCell(person);
    case Column::Pending:
        return person.pending;
    }
    std::unreachable();
}

QString PeopleText::lastLoginCell(const PersonRow &person, const QDateTime &now)
{
    if (person.loggedIn)
        return tr("logged in");
    if (person.lastLogin.isValid())
        return ago(person.lastLogin, now);
    if (person.noLoginSince.isValid())
        return tr("none since %1").arg(day(person.noLoginSince.toLocalTime().date()));
    return hasDeployedAccount(person) ? tr("unknown") : QString();
}

QString PeopleText::lastDayCell(const PersonRow &person)
{
    if (!person.lastDay.isValid())
        return {};
    if (!person.unenforced.isEmpty())
        return tr("%1, not in effect").arg(day(person.lastDay));
    return person.hasEnded ? tr("%1, ended").arg(day(person.lastDay)) : day(person.lastDay);
}

QString PeopleText::lastDay(const PersonRow &person, const QDateTime &now)
{
    if (!person.lastDay.isValid())
        return {};
    const QString end = OverviewText::dateAndTime(model::LastDay::end(person.lastDay));
    if (!person.unenforced.isEmpty())
        return (model::LastDay::isOver(person.lastDay, now)
                    ? tr("%1 is over, but the login may still work on %2.")
                    : tr("%1 is not yet in effect on %2."))
            .arg(day(person.lastDay), OverviewText::some(person.unenforced));
    return (person.hasEnded
                ? tr("The login ended after %1, at midnight UTC (%2 your time). The home is kept.")
                : tr("The login ends after %1, at midnight UTC (%2 your time). The home is kept."))
        .arg(day(person.lastDay), end);
}

QStringList PeopleText::accountHeadings()
{
    return {tr("Instance"), tr("Account"), heading(Column::LastLogin), heading(Column::Home), tr("Reported")};
}

QStringList PeopleText::accountCells(const PersonRow::Account &account, const QDateTime &now)
{
    if (!account.isDeployed)
        return {tr("not created yet"), {}, {}, {}};
    const operations::PeopleReport::Person use = account.use.value_or(operations::PeopleReport::Person());
    const QString state = model::LastDay::isOver(account.lastDay, now) ? tr("ended")
                          : account.hasSudo                            ? tr("sudo")
                                                                       : tr("login");
    const PersonRow alone{.name = {},
                          .accounts = {account},
                          .loggedIn = account.loggedIn,
                          .lastLogin = use.lastLogin,
                          .noLoginSince = account.recordedSince};
    const QString home = use.homeBytes ? (use.sharedHome.isEmpty() ? tr("%1 (%2)") : tr("%1 on EFS (%2)"))
                                             .arg(homeSizeText(*use.homeBytes), ago(use.measured, now))
                                       : tr("unknown");
    return {state, lastLoginCell(alone, now), home,
            account.use ? ago(account.reported, now) : tr("no report")};
}

QString PeopleText::sources(const QList<PersonRow> &people, const QDateTime &now)
{
    QMap<QString, QDateTime> reports;
    for (const PersonRow &person : people) {
        for (const PersonRow::Account &account : person.accounts) {
            if (!account.isDeployed)
                continue;
            if (QDateTime &time = reports[account.instance]; !time.isValid())
                time = account.reported;
        }
    }
    QStringList silent;
    QList<QDateTime> times;
    for (const auto &[instance, time] : reports.asKeyValueRange())
        time.isValid() ? times.append(time) : silent.append(instance);
    QStringList sentences;
    if (!times.isEmpty()) {
        const QString oldest = ago(std::ranges::min(times), now);
        const QString newest = ago(std::ranges::max(times), now);
        sentences.append(oldest == newest
                             ? tr("Logins and homes were reported %1.").arg(oldest)
                             : tr("Logins and homes were reported between %1 and %2.").arg(oldest, newest));
    }
    if (!silent.isEmpty())
        sentences.append(tr("Logins and homes on %1 are unknown.").arg(OverviewText::some(silent)));
    return sentences.join(u' ');
}

QString PeopleText::day(QDate date)
{
    return QLocale().toString(date, u"d MMM yyyy"_s);
}

QString PeopleText::ago(const QDateTime &time, const QDateTime &now)
{
    const qint64 minutes = time.secsTo(now) / 60;
    const qint64 hours = minutes / 60;
    if (minutes < 2)
        return tr("just now");
    if (hours < 2)
        return tr("%1 minutes ago").arg(minutes);
    return hours < 48 ? tr("%1 hours ago").arg(hours) : tr("%1 days ago").arg(hours / 24);
}

QJsonObject PeopleText::toJson(const PersonRow &person)
{
    return {{u"user"_s, person.name},
            {u"instances"_s, QJsonArray::fromStringList(person.instances)},
            {u"sudo"_s, person.hasSudo},
            {u"keys"_s, person.keys},
            {u"last_login"_s, isoTimeOrNull(person.lastLogin)},
            {u"no_login_since"_s, isoTimeOrNull(person.noLoginSince)},
            {u"home_bytes"_s, person.homeBytes ? QJsonValue(*person.homeBytes) : QJsonValue()},
            {u"home_complete"_s, person.homeBytes && person.isHomeComplete},
            {u"until"_s, person.lastDay.isValid() ? person.lastDay.toString(Qt::ISODate) : QJsonValue()},
            {u"until_not_enforced_on"_s, QJsonArray::fromStringList(person.unenforced)},
            {u"ended"_s, person.hasEnded},
            {u"pending"_s, QJsonArray::fromStringList(person.changes)}};
}

} // namespace csis::overview
