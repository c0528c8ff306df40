// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/messagebar.h"
#include "widgets/operations/resourceoperations.h"
#include "widgets/statepage/billedview.h"
#include "widgets/statepage/deployedmodel.h"
#include "widgets/statepage/rowcommands.h"

#include <QAction>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QShowEvent>
#include <QStackedLayout>
#include <QTableView>
#include <QTimer>
#include <QWidget>

#include <utility>

namespace csis::shell {

/// Lists the instances, storages and people with their live status, and offers the commands for the selected
/// rows. It asks for the status while that is shown. With a shared backend, it also asks when Studio comes to
/// the front, because the other pages need what colleagues have applied.
class DeployedView : public QWidget
{
    Q_OBJECT

public:
    explicit DeployedView(Workspace *workspace);

    QTableView *table() const { return m_table; }
    const DeployedModel *model() const { return m_model; }
    BilledView *billed() const { return m_billed; }
    model::ItemRef currentItem() const;
    bool isReading() const { return !m_progress->isHidden(); }

    /// The answer to readAsked(). After an error, the previous status stays, with its time.
    void setStatus(const Result<operations::DeploymentStatus> &status);
    /// Call when something may have changed in AWS.
    void invalidate();
    /// During a run nothing is read, because its half-recorded apply would look like a colleague's.
    void setRunActive(bool active);
    void connectTo(const QString &instance);

    /// Another page shows the status too.
    void setWatched(bool watched);

Q_SIGNALS:
    void readAsked();
    void cancelAsked();
    void backendsRead();

protected:
    void showEvent(QShowEvent *event) override;

private:
    using Command = Result<CommandRequest> (RowCommands::*)() const;

    QWidget *makeActionBar();
    void makeTable();
    QList<DeployedRow> selectedRows() const;
    void fillMoreMenu(QMenu *menu);
    void clear();
    void readIfDue();
    void read();
    void cancel();
    void setReading(bool reading);
    void refreshRows();
    void refreshActions();
    void refreshReport();

    Workspace *m_workspace;
    DeployedModel *m_model = new DeployedModel(m_workspace->live(), this);
    BilledView *m_billed = new BilledView(m_workspace);
    QTableView *m_table = new QTableView;
    QStackedLayout *m_stack = new QStackedLayout;
    look::MessageBar *m_colleague = new look::MessageBar;
    look::MessageBar *m_problems = new look::MessageBar;
    QLabel *m_readTime = new QLabel;
    QProgressBar *m_progress = new QProgressBar;
    QPushButton *m_refresh = new QPushButton;
    QAction *m_startSandbox = new QAction(this);
    QList<std::pair<QAction *, Command>> m_commands;
    QAction *m_cancelCommands = nullptr;
    QPlainTextEdit *m_report = new QPlainTextEdit;
    QTimer m_expiry;
    bool m_due = true;
    bool m_awaitsBackend = true;
    bool m_runActive = false;
    bool m_isWatched = false;
};

} // namespace csis::shell
