// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/peopledetails.h"

#include "core/overview/overviewtext.h"
#include "core/overview/peopletext.h"
#include "widgets/look/look.h"

#include <algorithm>
#include <functional>
#include <utility>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

using overview::PeopleText;
using overview::PersonRow;

/// Labels and their texts.
using PersonFacts = QList<std::pair<QString, QString>>;

PersonFacts factsOfPerson(const PersonRow &person, const QDateTime &now)
{
    using enum PeopleText::Column;
    return {
        {PeopleText::heading(Pending), person.changes.join(u' ')},
        {PeopleText::heading(LastDay), PeopleText::lastDay(person, now)},
        {PeopleText::heading(Keys),
         person.lacksKey ? PeopleDetails::tr("Without an SSH key, this person cannot log in.") : QString()},
        {PeopleText::heading(Instances),
         person.accounts.isEmpty() ? PeopleDetails::tr("This person has no account on any instance.")
                                   : QString()}};
}

/// Instances about which the same is known share a row, and those that the person uses come first.
QList<QStringList> accountRowsOf(const PersonRow &person, const QDateTime &now)
{
    constexpr qsizetype mostRows = 12; // laying out more would stall
    QList<PersonRow::Account> accounts = person.accounts;
    std::ranges::stable_sort(accounts, std::greater(), [](const PersonRow::Account &one) {
        return one.use && one.use->lastLogin.isValid() ? one.use->lastLogin.toSecsSinceEpoch() : 0;
    });
    QList<QStringList> rows;
    QHash<QStringList, QStringList> instances;
    for (const PersonRow::Account &account : std::as_const(accounts)) {
        QStringList cells = PeopleText::accountCells(account, now);
        if (rows.size() >= mostRows && !instances.contains(cells))
            cells.clear();
        if (!instances.contains(cells))
            rows.append(cells);
        instances[cells].append(account.instance);
    }
    for (QStringList &row : rows) {
        const QStringList names = instances.value(row);
        row.prepend(row.isEmpty()      ? PeopleDetails::tr("%1 more").arg(names.size())
                    : names.size() > 2 ? PeopleDetails::tr("%1 instances").arg(names.size())
                                       : names.join(u", "_s));
    }
    return rows;
}

QString detailCell(const QString &text, bool isLabel)
{
    const QString color =
        look::Look::instance().colour(isLabel ? look::Role::Muted : look::Role::Text).name();
    return u"<td style='color:%1; padding:0 14px 4px 0; white-space:%2'>%3</td>"_s.arg(
        color, isLabel ? u"nowrap"_s : u"normal"_s, text.toHtmlEscaped());
}

QString detailTable(const QString &rows)
{
    return rows.isEmpty() ? rows : u"<table style='margin-top:6px' cellspacing='0'>%1</table>"_s.arg(rows);
}

QString factsHtml(const PersonFacts &facts)
{
    QString rows;
    for (const auto &[label, text] : facts) {
        if (!text.isEmpty())
            rows += u"<tr>%1%2</tr>"_s.arg(detailCell(label, true), detailCell(text, false));
    }
    return detailTable(rows);
}

QString accountsHtml(const PersonRow &person, const QDateTime &now)
{
    QString rows;
    const auto add = [&](const QStringList &cells, bool areLabels) {
        rows += u"<tr>"_s;
        for (const QString &cell : cells)
            rows += detailCell(cell, areLabels);
        rows += u"</tr>"_s;
    };
    if (!person.accounts.isEmpty())
        add(PeopleText::accountHeadings(), true);
    for (const QStringList &row : accountRowsOf(person, now))
        add(row, false);
    return detailTable(rows);
}

PersonFacts factsOfPeople(const QList<PersonRow> &people)
{
    const auto those = [&](const auto &isMeant) {
        QStringList names;
        for (const PersonRow &person : people) {
            if (std::invoke(isMeant, person))
                names.append(person.name);
        }
        return overview::OverviewText::some(names);
    };
    return {{PeopleDetails::tr("Selected"), those([](const PersonRow &) { return true; })},
            {PeopleDetails::tr("Logged in"), those(&PersonRow::loggedIn)},
            {PeopleDetails::tr("With sudo"), those(&PersonRow::hasSudo)},
            {PeopleDetails::tr("Without a key"), those(&PersonRow::lacksKey)},
            {PeopleDetails::tr("Login ended"), those(&PersonRow::hasEnded)}};
}

} // namespace

PeopleDetails::PeopleDetails()
{
    setAccessibleName(tr("Details of the selected people"));
    setFrameShape(QFrame::NoFrame);
    setTabChangesFocus(true);
    viewport()->setAutoFillBackground(false);
    document()->setDocumentMargin(look::space);
}

void PeopleDetails::setPeople(const QList<PersonRow> &people, const QDateTime &now)
{
    const auto title = [](const QString &name, const QString &more = {}) {
        return u"<b>%1</b>&nbsp; %2"_s.arg(name.toHtmlEscaped(), more.toHtmlEscaped());
    };
    QString html;
    if (people.isEmpty()) {
        html = u"<span style='color:%1'>%2</span>"_s.arg(
            look::Look::instance().colour(look::Role::Muted).name(),
            tr("Select a person to see each account, or several people to change them together.")
                .toHtmlEscaped());
    } else if (const PersonRow &person = people.first(); people.size() == 1) {
        html = title(person.name, person.fullName) + factsHtml(factsOfPerson(person, now)) +
               accountsHtml(person, now);
    } else {
        html = title(tr("%1 people").arg(people.size())) + factsHtml(factsOfPeople(people));
    }
    if (std::exchange(m_html, html) != html)
        setHtml(html);
}

} // namespace csis::shell

#include "moc_peopledetails.cpp"
