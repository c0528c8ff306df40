// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

class QLabel;
class QPushButton;
class QTreeWidget;

namespace csis::shell {

/// Lists what costs money besides the instances and storages, with a way to restore or remove each. It is
/// hidden while there is nothing.
class BilledView : public QWidget
{
    Q_OBJECT

public:
    explicit BilledView(Workspace *workspace);

    QTreeWidget *list() const { return m_list; }

private:
    void refresh();
    void refreshButtons();
    std::optional<CommandRequest> restoration() const;
    std::optional<CommandRequest> removal() const;
    QList<operations::BilledResource> selected() const;

    Workspace *m_workspace;
    QLabel *m_title;
    QTreeWidget *m_list;
    QPushButton *m_restore;
    QPushButton *m_remove;
    QList<operations::BilledResource> m_resources;
};

} // namespace csis::shell
