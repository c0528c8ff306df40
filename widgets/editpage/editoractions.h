// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/actions.h"
#include "widgets/workspace/workspace.h"

#include <QObject>

namespace csis::shell {

/// Registers the actions that work on the text in the current editor or the focused field.
class EditorActions : public QObject
{
    Q_OBJECT
public:
    explicit EditorActions(Workspace *workspace);
    /// The current shortcuts of the commands that editors handle themselves.
    static editor::CommandKeys editorKeys(const Actions &actions);

private:
    void addClipboardActions();

    Workspace *m_workspace;
};

} // namespace csis::shell
