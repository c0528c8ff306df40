// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/columnfitter.h"

#include <QEvent>
#include <QHeaderView>
#include <QScrollBar>

#include <numeric>

namespace csis::shell {

ColumnFitter::ColumnFitter(QTableView *table, int lastWidth)
    : QObject(table), m_table(table), m_lastWidth(lastWidth)
{
    table->setWordWrap(true);
    table->horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    table->horizontalHeader()->setTextElideMode(Qt::ElideRight);
    table->viewport()->installEventFilter(this);
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &ColumnFitter::fit);
    const auto fitSoon = [this] { m_soon.start(); };
    connect(table->model(), &QAbstractItemModel::modelReset, this, fitSoon);
    connect(table->model(), &QAbstractItemModel::dataChanged, this, fitSoon);
    connect(table->verticalScrollBar(), &QScrollBar::valueChanged, this, fitSoon);
}

bool ColumnFitter::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Show)
        m_soon.start();
    return false;
}

// A long table is measured only around the rows that are in view.
int ColumnFitter::naturalWidth(int column) const
{
    constexpr int rowsAround = 50;
    constexpr int slack = 6; // wrapped text needs more room than its size hint says
    QStyleOptionViewItem option;
    option.initFrom(m_table);
    option.widget = m_table;
    option.font = m_table->font();
    const int icon = m_table->style()->pixelMetric(QStyle::PM_SmallIconSize);
    option.decorationSize = {icon, icon};
    int width = m_table->horizontalHeader()->sectionSizeHint(column);
    const int top = m_table->rowAt(0);
    for (int row = std::max(0, top - rowsAround);
         row < std::min(m_table->model()->rowCount(), top + rowsAround); ++row)
        width = std::max(
            width,
            m_table->itemDelegate()->sizeHint(option, m_table->model()->index(row, column)).width() + slack);
    return width;
}

void ColumnFitter::fit()
{
    if (!m_table->isVisible())
        return;
    const int last = m_table->model()->columnCount() - 1;
    QList<int> widths;
    for (int column = 0; column < last; ++column)
        widths.append(m_table->isColumnHidden(column) ? 0 : naturalWidth(column));
    int rest = m_table->viewport()->width() - std::reduce(widths.begin(), widths.end());
    for (const int wanted = std::min(m_lastWidth, naturalWidth(last)); rest < wanted; ++rest)
        --*std::ranges::max_element(widths);
    widths.append(rest);
    for (int column = 0; column <= last; ++column) {
        if (!m_table->isColumnHidden(column))
            m_table->setColumnWidth(column, widths[column]);
    }
}

} // namespace csis::shell
