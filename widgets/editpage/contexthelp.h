// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QObject>

namespace csis::shell {

class EditPage;

/// The Help menu: help for whatever has the focus, and the manual.
class ContextHelp : public QObject
{
    Q_OBJECT
public:
    ContextHelp(Workspace *workspace, EditPage *page);

private:
    void explain();
    void explainField(const QString &key);
    void explainPlace(const QString &file, int line, int column);
    void showHelp();
    void showManual();

    Workspace *m_workspace;
    EditPage *m_page;
};

} // namespace csis::shell
