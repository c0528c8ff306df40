// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QTextBrowser>

namespace csis::shell {

/// The applies that concerned the selected item, and all that meta-state has on it.
class ItemHistory : public QTextBrowser
{
    Q_OBJECT
public:
    explicit ItemHistory(Workspace *workspace);

private:
    void refresh();
    QString runsHtml(const model::ItemRef &item) const;
    QString sharedHtml(const model::ItemRef &item) const;
    QString recordsHtml(const model::ItemRef &item) const;

    Workspace *m_workspace;
    QString m_html;
};

} // namespace csis::shell
