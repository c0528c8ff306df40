// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/peopletext.h"

#include <QAbstractTableModel>
#include <QSet>

namespace csis::shell {

/// The people who pass the filters, in the chosen order. It is reset only when those rows change.
class PeopleModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    using Column = overview::PeopleText::Column;

    using QAbstractTableModel::QAbstractTableModel;

    void setPeople(const QList<overview::PersonRow> &people, const QDateTime &now);
    /// Each word must be part of a name, of an instance or of a cell.
    void setFilter(const QString &text);
    void setOnly(const std::optional<QSet<QString>> &names);
    void sort(int column, Qt::SortOrder order) override;

    const overview::PersonRow &person(int row) const { return m_people.at(m_shown.at(row)); }
    /// Including those who are filtered out.
    const QList<overview::PersonRow> &people() const { return m_people; }
    const QDateTime &now() const { return m_now; }

    int rowCount(const QModelIndex &parent) const override;
    int columnCount(const QModelIndex &parent) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void arrange(const QList<overview::PersonRow> &people);
    bool passes(const overview::PersonRow &person) const;

    QList<overview::PersonRow> m_people;
    QList<qsizetype> m_shown; ///< indexes of m_people
    QDateTime m_now;
    QStringList m_words;
    std::optional<QSet<QString>> m_only;
    Column m_sortColumn = Column::Name;
    Qt::SortOrder m_order = Qt::AscendingOrder;
};

} // namespace csis::shell
