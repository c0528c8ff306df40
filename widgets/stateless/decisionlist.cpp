// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/stateless/decisionlist.h"

#include "widgets/look/paddeddelegate.h"
#include "widgets/look/tooltip.h"

#include <QHeaderView>

namespace csis::stateless {
namespace {

desk::Decision decisionOf(const QTreeWidgetItem *item)
{
    return item->data(0, Qt::UserRole).value<desk::Decision>();
}

} // namespace

DecisionList::DecisionList(const QString &name, const QStringList &headers)
{
    setAccessibleName(name);
    setHeaderLabels(headers);
    setItemDelegate(new look::PaddedDelegate(this));
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setFrameShape(NoFrame);
    header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    connect(this, &QTreeWidget::itemChanged, this, [this](const QTreeWidgetItem *item) {
        if (item->checkState(0) == Qt::Checked)
            uncheckConflicts(item);
        Q_EMIT edited();
    });
}

void DecisionList::offer(const QList<Row> &rows)
{
    for (int i = topLevelItemCount() - 1; i >= 0; --i) {
        if (topLevelItem(i)->checkState(0) != Qt::Checked)
            delete takeTopLevelItem(i);
    }
    const QList<desk::Decision> kept = checked();
    for (const Row &row : rows) {
        if (!kept.contains(row.decision))
            addRow(row);
    }
}

void DecisionList::removeApplied()
{
    for (int i = topLevelItemCount() - 1; i >= 0; --i) {
        if (decisionOf(topLevelItem(i)).kind != desk::Decision::Kind::Ignore)
            delete takeTopLevelItem(i);
    }
}

void DecisionList::addChecked(const Row &row)
{
    int i = 0;
    while (i < topLevelItemCount() && decisionOf(topLevelItem(i)) != row.decision)
        ++i;
    QTreeWidgetItem *item = i < topLevelItemCount() ? topLevelItem(i) : addRow(row);
    item->setCheckState(0, Qt::Checked);
    setCurrentItem(item);
}

QList<desk::Decision> DecisionList::checked() const
{
    QList<desk::Decision> decisions;
    for (int i = 0; i < topLevelItemCount(); ++i) {
        if (topLevelItem(i)->checkState(0) == Qt::Checked)
            decisions.append(decisionOf(topLevelItem(i)));
    }
    return decisions;
}

QTreeWidgetItem *DecisionList::addRow(const Row &row)
{
    auto *item = new QTreeWidgetItem(row.cells);
    item->setData(0, Qt::UserRole, QVariant::fromValue(row.decision));
    item->setCheckState(0, Qt::Unchecked);
    for (int column = 0; column < row.cells.size(); ++column)
        item->setToolTip(column, look::plainToolTip(row.cells.at(column)));
    addTopLevelItem(item);
    return item;
}

void DecisionList::uncheckConflicts(const QTreeWidgetItem *item)
{
    const desk::Decision chosen = decisionOf(item);
    for (int i = 0; i < topLevelItemCount(); ++i) {
        if (chosen.conflictsWith(decisionOf(topLevelItem(i))))
            topLevelItem(i)->setCheckState(0, Qt::Unchecked);
    }
}

} // namespace csis::stateless

#include "moc_decisionlist.cpp"
