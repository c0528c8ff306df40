// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/pending/runhistory.h"
#include "widgets/workspace/workspace.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QPushButton;
class QTextBrowser;
class QTreeWidget;

namespace csis::shell {

/// The applies of all colleagues and of CI to the selected target, with filters and an export.
class ApplyHistoryWindow : public QDialog
{
    Q_OBJECT

public:
    /// Opens one that closes with the project. An `item` is chosen in its filter.
    static void showFor(Workspace *workspace, const model::ItemRef &item = {});

private:
    ApplyHistoryWindow(Workspace *workspace, model::ItemRef item);

    QLayout *makeFilters();
    QLayout *makeButtons();
    void readHistory();
    void fillFilters();
    void fillTable();
    void showDetails();
    const pending::HistoryEntry *currentEntry() const;

    Workspace *m_workspace;
    QList<yaml::Record> m_source; ///< the files that m_history was read from
    QList<pending::HistoryEntry> m_history;
    QList<pending::HistoryEntry> m_shown;
    QList<model::ItemRef> m_items; ///< in the order of their filter
    model::ItemRef m_item;
    QString m_root;
    QComboBox *m_itemFilter;
    QComboBox *m_rootFilter;
    QTreeWidget *m_table;
    QTextBrowser *m_details;
    QLabel *m_note;
    QPushButton *m_showRun;
    QPushButton *m_export;
};

} // namespace csis::shell
