// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/peoplemodel.h"

#include "core/model/lastday.h"
#include "widgets/look/look.h"

#include <algorithm>
#include <limits>
#include <utility>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

using overview::PeopleText;
using overview::PersonRow;

std::pair<qint64, QString> personSortKey(const PersonRow &person, PeopleText::Column column)
{
    using enum PeopleText::Column;
    constexpr qint64 highest = std::numeric_limits<qint64>::max();
    switch (column) {
    case Name:
        return {0, person.name};
    case Instances:
        return {person.instances.size(), person.instances.value(0)};
    case Sudo:
        return {std::ranges::count(person.accounts, true, &PersonRow::Account::hasSudo), {}};
    case Keys:
        return {person.keys, {}};
    case LastLogin:
        if (person.loggedIn)
            return {highest, {}};
        return {person.lastLogin.isValid() ? person.lastLogin.toSecsSinceEpoch()
                                           : qint64(person.noLoginSince.isValid()),
                {}};
    case Home:
        return {person.homeBytes.value_or(-1), {}};
    case LastDay:
        return {person.lastDay.isValid() ? person.lastDay.toJulianDay() : highest, {}};
    case Pending:
        return {qint64(person.pending.isEmpty()), person.pending};
    }
    std::unreachable();
}

look::Role personCellRole(const PersonRow &person, PeopleText::Column column, const QDateTime &now)
{
    using enum PeopleText::Column;
    const auto mutedIf = [&](bool isMuted) {
        return isMuted || person.hasEnded ? look::Role::Muted : look::Role::Text;
    };
    switch (column) {
    case Name:
        return mutedIf(false);
    case Instances:
        return mutedIf(person.instances.isEmpty());
    case Sudo:
        return mutedIf(!person.hasSudo);
    case Keys:
        return person.lacksKey ? look::Role::Warning : mutedIf(person.keys == 0);
    case LastLogin:
        return person.loggedIn ? look::Role::Ok : mutedIf(!person.lastLogin.isValid());
    case Home:
        return mutedIf(!person.homeBytes);
    case LastDay:
        if (person.unenforced.isEmpty())
            return mutedIf(false);
        return model::LastDay::isOver(person.lastDay, now) ? look::Role::Error : look::Role::Warning;
    case Pending:
        return look::Role::Change;
    }
    std::unreachable();
}

} // namespace

void PeopleModel::setPeople(const QList<PersonRow> &people, const QDateTime &now)
{
    m_now = now;
    arrange(people);
}

void PeopleModel::setFilter(const QString &text)
{
    m_words = text.simplified().split(u' ', Qt::SkipEmptyParts);
    arrange(m_people);
}

void PeopleModel::setOnly(const std::optional<QSet<QString>> &names)
{
    m_only = names;
    arrange(m_people);
}

void PeopleModel::sort(int column, Qt::SortOrder order)
{
    m_sortColumn = Column(std::clamp(column, 0, PeopleText::columnCount - 1));
    m_order = order;
    arrange(m_people);
}

bool PeopleModel::passes(const PersonRow &person) const
{
    if (m_only && !m_only->contains(person.name))
        return false;
    if (m_words.isEmpty())
        return true;
    QStringList texts = person.instances + QStringList{person.name, person.fullName};
    for (const Column column : {Column::Keys, Column::LastLogin, Column::LastDay, Column::Pending})
        texts.append(PeopleText::cell(person, column, m_now));
    if (person.hasSudo)
        texts.append(PeopleText::heading(Column::Sudo));
    const QString text = texts.join(u'\n');
    return std::ranges::all_of(m_words,
                               [&](const QString &word) { return text.contains(word, Qt::CaseInsensitive); });
}

void PeopleModel::arrange(const QList<PersonRow> &people)
{
    QList<qsizetype> shown;
    QList<std::pair<qint64, QString>> keys;
    for (const PersonRow &person : people) {
        if (passes(person))
            shown.append(keys.size());
        keys.append(personSortKey(person, m_sortColumn));
    }
    std::ranges::stable_sort(shown, [&](qsizetype a, qsizetype b) {
        return m_order == Qt::AscendingOrder ? keys.at(a) < keys.at(b) : keys.at(b) < keys.at(a);
    });
    const bool hasSameRows = std::ranges::equal(
        shown, m_shown, [&](qsizetype a, qsizetype b) { return people.at(a).name == m_people.at(b).name; });
    if (!hasSameRows)
        beginResetModel();
    m_people = people;
    m_shown = shown;
    if (!hasSameRows)
        endResetModel();
    else if (!shown.isEmpty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount({}) - 1, columnCount({}) - 1));
}

int PeopleModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_shown.size());
}

int PeopleModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : PeopleText::columnCount;
}

QVariant PeopleModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const PersonRow &row = person(index.row());
    const auto column = Column(index.column());
    switch (role) {
    case Qt::DisplayRole:
        return PeopleText::cell(row, column, m_now);
    case Qt::ForegroundRole:
        return look::Look::instance().colour(personCellRole(row, column, m_now));
    default:
        return {};
    }
}

QVariant PeopleModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::DisplayRole)
        return PeopleText::heading(Column(section));
    return {};
}

} // namespace csis::shell

#include "moc_peoplemodel.cpp"
