// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace csis::look {
class EmptyState;
}

namespace csis::shell {

class ItemOperations;
class PeopleDetails;
class PeopleModel;
class PeopleView;

/// The Overview's tab with a row for each person, and the edits of the selected people.
class PeopleTab : public QWidget
{
    Q_OBJECT

public:
    PeopleTab(Workspace *workspace, ItemOperations *items);

    /// Shows only these people until the user clears that filter. `reason` says who they are.
    void showOnly(const QStringList &names, const QString &reason);
    /// Clears the filters, and selects the person.
    void reveal(const QString &name);
    /// The selected person, if there is exactly one.
    model::ItemRef currentItem() const;
    PeopleView *view() const { return m_view; }

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    /// An edit of the selected people.
    struct Command
    {
        QString text;
        QStringList names; ///< those to whom it applies
        std::function<void()> run;
    };

    QLayout *makeFilterRow(ItemOperations *items);
    QLayout *makeButtonRow();
    QList<Command> commands() const;
    void clearFilters();
    void refresh();
    void showSelection();
    void askInstancesOfSelection();
    void showMenu(const QPoint &position);

    Workspace *m_workspace;
    PeopleModel *m_model;
    PeopleView *m_view;
    PeopleDetails *m_details;
    look::EmptyState *m_empty;
    QLineEdit *m_filter;
    QPushButton *m_only;
    QLabel *m_count;
    QLabel *m_sources;
    QBoxLayout *m_body;
    QList<QPushButton *> m_buttons; ///< in the order of commands()
    bool m_isOutdated = true;
};

} // namespace csis::shell
