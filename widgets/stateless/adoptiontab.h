// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/statelessreport.h"
#include "widgets/stateless/decisionlist.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>

namespace csis::stateless {

/// Lets the user choose existing resources to adopt: from the candidates of a plan, or by address and ID.
class AdoptionTab : public QWidget
{
    Q_OBJECT
public:
    AdoptionTab();
    void setPlan(const desk::StatelessPlan &plan);
    DecisionList *decisions() const { return m_decisions; }

private:
    QLayout *makeEntryRow();
    void listUnowned();

    DecisionList *m_decisions;
    QComboBox *m_address = new QComboBox;
    QLineEdit *m_id = new QLineEdit;
    QLabel *m_unownedTitle = new QLabel;
    QLineEdit *m_filter = new QLineEdit;
    QTreeWidget *m_unownedList = new QTreeWidget;
    QList<desk::UnownedResource> m_unowned;
};

} // namespace csis::stateless
