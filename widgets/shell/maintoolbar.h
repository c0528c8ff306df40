// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/fittingtoolbar.h"
#include "widgets/workspace/workspace.h"

#include <QAction>
#include <QToolBar>
#include <QToolButton>

namespace csis::shell {

/// The toolbar: Save, the target, Review, the cost and the number of problems.
class MainToolBar : public look::FittingToolBar
{
    Q_OBJECT
public:
    explicit MainToolBar(Workspace *workspace);

private:
    void fillTargetMenu();
    void addRunButtons();
    void refreshTarget();
    void refreshCounter();
    void refreshCondition();
    void refreshCost();

    Workspace *m_workspace;
    QToolButton *m_condition = new QToolButton;
    QAction *m_conditionAction = nullptr;
    std::optional<overview::Condition> m_shownCondition;
    QToolButton *m_targetButton = nullptr;
    QToolButton *m_cost = new QToolButton;
    QAction *m_costAction = nullptr;
    QToolButton *m_counter = nullptr;
    QAction *m_counterAction = nullptr;
};

} // namespace csis::shell
