// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/emission.h"
#include "widgets/run/runchoice.h"
#include "widgets/run/runmodel.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QStackedWidget;
class QTabWidget;
class QToolButton;
class QTreeView;

namespace csis::log {
class LogPanel;
}

namespace csis::run {

class HistoryView;
class RunFollower;

/// "create 2, replace 1, destroy 0": always the three that matter, changes in place when there are any.
QString countsText(const events::Counts &counts);

/// The Runs view: the steps of the run as they go, the log of the chosen one.
class RunView : public QWidget
{
    Q_OBJECT
public:
    explicit RunView(RunFollower *follower, QWidget *parent = nullptr);

    /// Shows another run: the one of now, or one of the past.
    void setFollower(RunFollower *follower);
    RunFollower *follower() const { return m_follower; }
    HistoryView *history() const { return m_history; }

    /// The run whose steps are listed before one has started.
    void setChoice(const RunChoice &choice);
    /// The roots of the newest emission: what a run would go through.
    void setRoots(const QList<lifecycle::Root> &roots);
    /// True while the steps are those of a run that has not been started.
    bool isSequenceShown() const;
    QToolButton *sequenceButton() const { return m_sequence; }
    /// What is said of the chosen step: why it is there, and its command.
    QString stepText() const;
    log::LogPanel *logPanel() const { return m_log; }
    QTreeView *tree() const { return m_tree; }
    /// The tabs beside the history. The first one holds the steps and logs.
    QTabWidget *tabs() const { return m_tabs; }
    /// Opens the log of a step.
    void showLog(const QString &step);
    QString statusText() const;
    /// False when no run may start now (errors in the tree, nothing open).
    void setMayStart(bool may);

Q_SIGNALS:
    void saveLogAsked(const QString &name, const QByteArray &bytes);

private:
    void link();
    void hideRoutineSteps();
    void showModel();
    void refreshSequence();
    void stepBegan(const QString &step);
    void refresh();
    void showStep(const QModelIndex &index);

    RunFollower *m_now; ///< the run of this window
    RunFollower *m_follower;
    QObject *m_link = nullptr; ///< holds the connections to the shown run
    HistoryView *m_history;
    QTabWidget *m_tabs;
    RunChoice m_choice{.mode = Mode::Apply};
    QCheckBox *m_allSteps = nullptr;
    QToolButton *m_sequence;
    RunModel *m_planned; ///< of a run that was not started
    QList<lifecycle::Root> m_roots;
    QLabel *m_why;
    QLabel *m_command;
    QStackedWidget *m_side;
    QTreeView *m_tree;
    log::LogPanel *m_log;
    bool m_chosen = false; ///< the user chose a step: do not jump to the running one
    bool m_mayStart = false;
};

} // namespace csis::run
