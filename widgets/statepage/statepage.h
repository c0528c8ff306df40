// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/operations/resourceoperations.h"
#include "widgets/statepage/stateview.h"
#include "widgets/workspace/workspace.h"

#include <QTabWidget>

namespace csis::shell {

/// The State page: the selected target's meta-state, and the commands that compare it with the account.
class StatePage : public QTabWidget
{
    Q_OBJECT
public:
    StatePage(Workspace *workspace, ResourceOperations *resources);
    StateView *view() const { return m_view; }

private:
    StateView *m_view;
};

} // namespace csis::shell
