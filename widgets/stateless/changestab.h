// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/statelessreport.h"
#include "widgets/gate/changedetails.h"
#include "widgets/stateless/decisionlist.h"

#include <QSplitter>

namespace csis::stateless {

/// The changes of a plan with their attributes, and a check box for each thing that the gate blocks.
class ChangesTab : public QSplitter
{
    Q_OBJECT
public:
    ChangesTab();
    void setPlan(const desk::StatelessPlan &plan);
    DecisionList *decisions() const { return m_decisions; }

private:
    QList<DecisionList::Row> blockedRows() const;
    void showChange(const QModelIndex &index);

    desk::StatelessPlan m_plan;
    DecisionList *m_decisions;
    gate::GateModel *m_model = new gate::GateModel(this);
    QTreeView *m_table = new QTreeView;
    gate::ChangeDetails *m_details = new gate::ChangeDetails;
};

} // namespace csis::stateless
