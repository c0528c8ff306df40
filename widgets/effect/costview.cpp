// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/effect/costview.h"

#include "core/cost/costtext.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"

#include <QAbstractTableModel>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QToolButton>
#include <QVariant>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace csis::shell {

class CostView::Model : public QAbstractTableModel
{
public:
    using QAbstractTableModel::QAbstractTableModel;

    const QList<cost::ItemCost> &items() const { return m_items; }
    void setItems(const QList<cost::ItemCost> &items)
    {
        const bool resized = items.size() != m_items.size();
        if (resized)
            beginResetModel();
        const bool changed = std::exchange(m_items, items) != items;
        if (resized)
            endResetModel();
        else if (changed)
            Q_EMIT dataChanged(index(0, 0), index(int(items.size()) - 1, 1));
    }
    int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_items.size());
    }
    int columnCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : 2; }
    QVariant data(const QModelIndex &index, int role) const override
    {
        const cost::ItemCost &item = m_items.at(index.row());
        const bool isName = index.column() == 0;
        if (role == Qt::DisplayRole && isName && item.item.kind == QLatin1StringView("runtime_builders"))
            return CostView::tr("%1 (SSM endpoints)").arg(item.title);
        if (role == Qt::DisplayRole)
            return isName ? item.title : cost::CostText::amount(item);
        if (role == Qt::DecorationRole && isName)
            return look::icon(look::kindIcon(item.item.kind), look::Role::Muted);
        if (role == Qt::TextAlignmentRole && !isName)
            return int(Qt::AlignRight | Qt::AlignVCenter);
        return {};
    }

private:
    QList<cost::ItemCost> m_items;
};

CostView::CostView(QAction *updatePrices) : m_model(new Model(this))
{
    m_total->setFont(look::Look::heading(font()));
    for (QLabel *label : {m_total, m_spending, m_details, m_source}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setContentsMargins(look::space, look::spaceTiny, look::spaceSmall, look::spaceTiny);
    }
    m_source->setForegroundRole(QPalette::PlaceholderText);
    m_list->setModel(m_model);
    m_list->setAccessibleName(tr("Estimated cost of each item"));
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->header()->setSectionResizeMode(QHeaderView::Stretch);
    auto *update = new QToolButton;
    update->setDefaultAction(updatePrices);
    update->setAutoRaise(true);
    auto *header = new QHBoxLayout;
    header->addWidget(m_total, 1);
    header->addWidget(update);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(header);
    layout->addWidget(m_spending);
    m_spending->hide();
    layout->addWidget(m_budget);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_details);
    layout->addWidget(m_source);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, &CostView::showDetails);
    connect(m_list, &QTreeView::activated, this, [this](const QModelIndex &index) {
        Q_EMIT itemActivated(m_model->items().at(index.row()).item);
    });
}

void CostView::setEstimate(const cost::Estimate &estimate)
{
    using cost::CostText;
    m_total->setText(estimate.items.isEmpty() ? tr("No cost estimate")
                                              : tr("Estimate: %1").arg(CostText::amount(estimate)));
    m_source->setText(CostText::source(estimate));
    if (const QString warning = CostText::budgetWarning(estimate); warning.isEmpty())
        m_budget->hide();
    else if (m_budget->isHidden() || m_budget->text() != warning)
        m_budget->showMessage(look::MessageBar::Kind::Warning, warning, {}, false);
    m_model->setItems(estimate.items);
    showDetails();
}

void CostView::setSpending(const QString &text)
{
    m_spending->setText(text);
    m_spending->setVisible(!text.isEmpty());
}

void CostView::showDetails()
{
    const QModelIndex current = m_list->currentIndex();
    m_details->setVisible(current.isValid());
    if (current.isValid())
        m_details->setText(cost::CostText::details(m_model->items().at(current.row())).join(u'\n'));
}

} // namespace csis::shell

#include "moc_costview.cpp"
