// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/messagebar.h"
#include "widgets/workspace/workspace.h"

namespace csis::shell {

/// Says which instances and volumes were resized in AWS and what they cost now, and offers to keep or review
/// that.
class ResizedBar : public look::MessageBar
{
    Q_OBJECT

public:
    explicit ResizedBar(Workspace *workspace);

private:
    void refresh();

    Workspace *m_workspace;
    QList<operations::ResizedItem> m_shown;
    QList<QAction *> m_keepActions;
};

} // namespace csis::shell
