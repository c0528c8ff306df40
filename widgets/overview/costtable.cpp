// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/costtable.h"

#include "core/overview/ledgertext.h"
#include "widgets/look/paddeddelegate.h"
#include "widgets/overview/costchart.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QScrollBar>

namespace csis::shell {

using overview::LedgerText;

CostTable::CostTable()
{
    setAccessibleName(tr("Cost by item"));
    setHeaderLabels({tr("Item"), tr("Details"), tr("So far"), tr("Forecast")});
    setItemDelegate(new look::PaddedDelegate(this));
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
    setIconSize({look::space, look::space});
    header()->setStretchLastSection(false);
    header()->setSectionsMovable(false);
    header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    header()->setSectionResizeMode(Detail, QHeaderView::Stretch);
    for (const Column column : {Cost, Forecast})
        headerItem()->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
    connect(&look::Look::instance(), &look::Look::changed, this, &CostTable::paintSwatches);
}

void CostTable::addLine(const overview::LedgerLine &line)
{
    const auto aligned = [](QTreeWidgetItem *row) {
        for (const Column column : {Cost, Forecast})
            row->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
        return row;
    };
    QTreeWidgetItem *row = aligned(
        new QTreeWidgetItem(this, {LedgerText::title(line), LedgerText::detail(line),
                                   LedgerText::amount(line.usage.cost), LedgerText::amount(line.forecast)}));
    for (const auto &[charge, dollars] : LedgerText::charges(line))
        aligned(new QTreeWidgetItem(row, {charge, QString(), LedgerText::amount(dollars)}));
    m_items.append(line.item);
}

void CostTable::setLedger(const overview::Ledger &ledger)
{
    const model::ItemRef selected = m_items.value(selectedLine());
    const int position = verticalScrollBar()->value();
    QList<model::ItemRef> expanded;
    for (int line = 0; line < topLevelItemCount(); ++line) {
        if (topLevelItem(line)->isExpanded())
            expanded.append(m_items[line]);
    }
    clear();
    m_items.clear();
    for (const overview::LedgerLine &line : ledger.lines) {
        addLine(line);
        QTreeWidgetItem *row = topLevelItem(topLevelItemCount() - 1);
        row->setExpanded(expanded.contains(line.item));
        if (line.item == selected)
            setCurrentItem(row);
    }
    headerItem()->setText(Cost, ledger.isEarlierMonth ? tr("Cost") : tr("So far"));
    setColumnHidden(Forecast, ledger.isEarlierMonth);
    paintSwatches();
    doItemsLayout();
    verticalScrollBar()->setValue(position);
}

int CostTable::selectedLine() const
{
    QTreeWidgetItem *row = selectedItems().value(0);
    return row ? indexOfTopLevelItem(row->parent() ? row->parent() : row) : -1;
}

void CostTable::paintSwatches()
{
    for (int line = 0; line < topLevelItemCount(); ++line) {
        QPixmap swatch(iconSize());
        swatch.fill(CostChart::colorOf(line));
        QIcon icon(swatch);
        icon.addPixmap(swatch, QIcon::Selected);
        topLevelItem(line)->setIcon(Item, icon);
    }
}

void CostTable::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && selectedLine() >= 0)
        clearSelection();
    else
        QTreeWidget::keyPressEvent(event);
}

} // namespace csis::shell

#include "moc_costtable.cpp"
