// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/stateless/changestab.h"

#include "widgets/look/paddeddelegate.h"

#include <QHeaderView>

using namespace Qt::StringLiterals;

namespace csis::stateless {

ChangesTab::ChangesTab()
    : QSplitter(Qt::Vertical),
      m_decisions(
          new DecisionList(tr("Blocked changes"), {tr("Your decision"), tr("Resource"), tr("Consequence")}))
{
    m_table->setAccessibleName(tr("Planned changes"));
    m_table->setModel(m_model);
    m_table->setItemDelegate(new look::PaddedDelegate(this));
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setFrameShape(NoFrame);
    m_table->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->hideColumn(gate::GateModel::Root);
    m_table->hideColumn(gate::GateModel::SanctionedBy);
    m_details->hideProjectAdvice();
    m_details->attributes()->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    addWidget(m_decisions);
    addWidget(m_table);
    addWidget(m_details);
    setChildrenCollapsible(false);
    setSizes({130, 200, 300});
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &ChangesTab::showChange);
}

void ChangesTab::setPlan(const desk::StatelessPlan &plan)
{
    m_plan = plan;
    m_decisions->offer(blockedRows());
    m_decisions->setVisible(m_decisions->topLevelItemCount() > 0);
    gate::RootResult result;
    result.changes = plan.changes;
    m_model->setResults({{plan.estate, result}});
    m_details->hide();
    m_table->setCurrentIndex(m_model->index(0, 0));
}

QList<DecisionList::Row> ChangesTab::blockedRows() const
{
    using enum desk::Decision::Kind;
    QList<DecisionList::Row> rows;
    for (const gate::Change &change : m_plan.changes) {
        const QString label = m_plan.label(change.address);
        if (change.sanction == gate::Sanction::Refused) {
            const QString effect = change.replaces() ? tr("It is deleted with its data, and created again")
                                                     : tr("It is deleted with its data");
            rows.append({{AllowDestroy, change.address, {}}, {tr("Allow destroy"), label, effect}});
            const bool unowned = change.address.startsWith(change.type + ".foreign["_L1);
            if (unowned || change.address.startsWith(change.type + ".undeclared["_L1))
                rows.append({{Ignore, change.address, unowned ? m_plan.ids.value(change.address) : QString()},
                             {tr("Ignore"), label, tr("It stays; someone else manages it")}});
        }
        for (const gate::Loss &loss : change.losses) {
            if (loss.lossClass >= gate::LossClass::Exposure && loss.sanctionedBy.isEmpty())
                rows.append(
                    {{AllowChange, change.address, loss.rule}, {tr("Allow change"), label, loss.text}});
        }
    }
    for (const QString &address : m_plan.failedChecks)
        rows.append({{AllowChange, address, u"check"_s},
                     {tr("Allow failed check"), address, tr("Its condition is not met")}});
    return rows;
}

void ChangesTab::showChange(const QModelIndex &index)
{
    const gate::Change *change = m_model->changeAt(index.row());
    m_details->setVisible(change != nullptr);
    if (!change)
        return;
    gate::Change shown = *change;
    shown.address = m_plan.label(change->address);
    m_details->setChange(m_plan.estate, shown);
    m_details->setAttributes(m_plan.attributes.value(change->address), {});
}

} // namespace csis::stateless

#include "moc_changestab.cpp"
