// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/estate.h"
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
    void setPlan(const events::Estate &estate);
    DecisionList *decisions() const { return m_decisions; }

private:
    QLayout *makeEntryRow();
    void listUnowned();

    DecisionList *m_decisions;
    QComboBox *m_address = new QComboBox;
    QLineEdit *m_id = new QLineEdit;
    QLabel *m_unownedTitle = new QLabel;
    QLabel *m_searched = new QLabel;
    QLineEdit *m_filter = new QLineEdit;
    QTreeWidget *m_unownedList = new QTreeWidget;
    QList<events::UnownedResource> m_unowned;
};

} // namespace csis::stateless
