// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QAction>
#include <QPushButton>

namespace csis::shell {

/// The menu of further run options: commit, runtime scope and overlays. Its label names the active ones.
class RunOptionsButton : public QPushButton
{
    Q_OBJECT
public:
    explicit RunOptionsButton(Workspace *workspace);
    /// The flags for commit and runtime scope.
    QStringList arguments() const;
Q_SIGNALS:
    void optionChosen();
    void overlayFileAsked();

private:
    void fillMenu();
    void updateLabel();

    Workspace *m_workspace;
    QAction *m_commit;
    QString m_runtime; ///< empty: all runtimes
};

} // namespace csis::shell
