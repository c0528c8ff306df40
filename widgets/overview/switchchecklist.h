// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

class QGridLayout;
class QLabel;

namespace csis::shell {

class ButtonRow;

/// The steps of a switch from the Python program, each with its button. It is hidden in any other project.
class SwitchChecklist : public QWidget
{
    Q_OBJECT

public:
    explicit SwitchChecklist(Workspace *workspace);

private:
    /// The widgets of one step.
    struct Line
    {
        QLabel *icon;
        QLabel *text;
        ButtonRow *button;
    };

    void refresh();
    const Line &lineAt(qsizetype position);
    void perform(const overview::SwitchStep &step);
    void setFolded(bool isFolded);

    Workspace *m_workspace;
    QGridLayout *m_grid;
    QLabel *m_heading;
    ButtonRow *m_fold;
    QList<Line> m_lines;
};

} // namespace csis::shell
