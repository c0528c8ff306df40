// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/peopleview.h"

#include "widgets/look/paddeddelegate.h"

#include <QHeaderView>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>

#include <array>
#include <numeric>

namespace csis::shell {
namespace {

/// Keeps the color of a cell when its row is selected.
class PersonCellDelegate : public look::PaddedDelegate
{
public:
    using PaddedDelegate::PaddedDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const QRect area = option.rect.adjusted(look::spaceSmall, 0, -look::spaceTiny, 0);
        painter->save();
        painter->setFont(option.font);
        painter->setPen(index.data(Qt::ForegroundRole).value<QColor>());
        painter->drawText(
            area, Qt::AlignLeft | Qt::AlignVCenter,
            option.fontMetrics.elidedText(index.data().toString(), Qt::ElideRight, area.width()));
        painter->restore();
    }
};

/// Indents each heading like the cells below it.
class IndentedHeader : public QHeaderView
{
public:
    IndentedHeader() : QHeaderView(Qt::Horizontal)
    {
        setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
        setStretchLastSection(true);
        setSectionResizeMode(QHeaderView::Fixed);
    }

protected:
    void initStyleOptionForIndex(QStyleOptionHeader *option, int section) const override
    {
        constexpr QChar enSpace(0x2002);
        QHeaderView::initStyleOptionForIndex(option, section);
        option->text.prepend(enSpace);
    }
};

} // namespace

PeopleView::PeopleView(PeopleModel *model) : m_model(model)
{
    setHeader(new IndentedHeader);
    setModel(model);
    setItemDelegate(new PersonCellDelegate(this));
    setAccessibleName(tr("People"));
    setFrameShape(QFrame::NoFrame);
    setRootIsDecorated(false);
    setItemsExpandable(false);
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
    setSelectionMode(ExtendedSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    sortByColumn(0, Qt::AscendingOrder);
    setSortingEnabled(true);
    connect(model, &PeopleModel::modelAboutToBeReset, this, &PeopleView::rememberSelection);
    connect(model, &PeopleModel::modelReset, this, &PeopleView::restoreSelection);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (!m_isRestoring)
            Q_EMIT selected();
    });
}

QList<overview::PersonRow> PeopleView::selectedPeople() const
{
    QMap<int, overview::PersonRow> people;
    for (const QItemSelectionRange &range : selectionModel()->selection()) {
        for (int row = range.top(); row <= range.bottom(); ++row)
            people.insert(row, m_model->person(row));
    }
    return people.values();
}

// Neighbors share a range, because Qt needs quadratic time for many ranges.
QItemSelection PeopleView::rowsOf(const QStringList &names) const
{
    const QSet<QString> wanted(names.begin(), names.end());
    const int count = m_model->rowCount({});
    QItemSelection rows;
    for (int row = 0; row < count; ++row) {
        const int first = row;
        while (row < count && wanted.contains(m_model->person(row).name))
            ++row;
        if (row > first)
            rows.select(m_model->index(first, 0), m_model->index(row - 1, m_model->columnCount({}) - 1));
    }
    return rows;
}

void PeopleView::select(const QStringList &names)
{
    const QItemSelection rows = rowsOf(names);
    if (!rows.isEmpty())
        selectionModel()->setCurrentIndex(rows.first().topLeft(), QItemSelectionModel::NoUpdate);
    selectionModel()->select(rows, QItemSelectionModel::ClearAndSelect);
}

void PeopleView::rememberSelection()
{
    m_selected.clear();
    for (const overview::PersonRow &person : selectedPeople())
        m_selected.append(person.name);
    m_current = currentIndex().isValid() ? m_model->person(currentIndex().row()).name : QString();
    m_position = verticalScrollBar()->value();
}

void PeopleView::restoreSelection()
{
    const QScopedValueRollback restoring(m_isRestoring, true);
    if (const QItemSelection current = rowsOf({m_current}); !current.isEmpty())
        selectionModel()->setCurrentIndex(current.first().topLeft(), QItemSelectionModel::NoUpdate);
    selectionModel()->select(rowsOf(m_selected), QItemSelectionModel::Select);
    executeDelayedItemsLayout();
    verticalScrollBar()->setValue(m_position);
}

// Measuring every cell would stall, so each column is as wide as its longest text.
void PeopleView::fitColumns()
{
    using overview::PeopleText;
    constexpr int sortIndicator = 20;
    constexpr qsizetype mostCharacters = 30;
    std::array<int, PeopleText::columnCount> widths{};
    for (int column = 0; int &width : widths) {
        const auto which = PeopleText::Column(column++);
        QString longest;
        for (const overview::PersonRow &person : m_model->people()) {
            if (const QString text = PeopleText::cell(person, which, m_model->now());
                text.size() > longest.size())
                longest = text;
        }
        width = look::spaceLarge +
                std::max(fontMetrics().horizontalAdvance(longest.left(mostCharacters)) + look::spaceSmall,
                         fontMetrics().horizontalAdvance(PeopleText::heading(which)) + sortIndicator);
    }
    m_widths = {widths.begin(), widths.end()};
    shareWidth();
}

void PeopleView::shareWidth()
{
    const int needed = std::accumulate(m_widths.begin(), m_widths.end(), 0);
    const int room = std::min(viewport()->width(), needed * 3 / 2);
    for (int column = 0; column < m_widths.size(); ++column)
        setColumnWidth(column, m_widths[column] * room / needed);
}

void PeopleView::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    shareWidth();
}

// A soft ground keeps the colors of a selected row readable.
void PeopleView::drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                         const QModelIndex &index) const
{
    const look::Look &look = look::Look::instance();
    const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
    if (selectionModel()->isSelected(index))
        painter->fillRect(row, look.softGround(look::Role::Accent));
    QStyleOptionViewItem cell = option;
    for (int column = 0; column < m_model->columnCount({}); ++column) {
        cell.rect = {columnViewportPosition(column), row.top(), columnWidth(column), row.height()};
        itemDelegate()->paint(painter, cell, index.siblingAtColumn(column));
    }
    painter->fillRect(row.left(), row.bottom(), row.width(), 1, look.line());
    if (hasFocus() && index.row() == currentIndex().row())
        painter->fillRect(row.left(), row.top(), 3, row.height(), look.colour(look::Role::Accent));
}

} // namespace csis::shell

#include "moc_peopleview.cpp"
