// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/estimate.h"
#include "widgets/look/messagebar.h"

#include <QAction>
#include <QLabel>
#include <QTreeView>
#include <QWidget>

namespace csis::shell {

/// The project's monthly estimate, item by item. The charges of the current item appear below the list.
class CostView : public QWidget
{
    Q_OBJECT

public:
    explicit CostView(QAction *updatePrices);

    void setEstimate(const cost::Estimate &estimate);
    void setSpending(const QString &text);
    QTreeView *list() const { return m_list; }

Q_SIGNALS:
    void itemActivated(const csis::model::ItemRef &item);

private:
    class Model;

    void showDetails();

    Model *m_model;
    QLabel *m_total = new QLabel;
    look::MessageBar *m_budget = new look::MessageBar;
    QTreeView *m_list = new QTreeView;
    QLabel *m_spending = new QLabel;
    QLabel *m_details = new QLabel;
    QLabel *m_source = new QLabel;
};

} // namespace csis::shell
