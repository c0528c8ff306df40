// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/saveguard.h"
#include "widgets/shell/mainwindow.h"
#include "workers/desk/gitsharing.h"

#include <atomic>
#include <QThreadPool>
#include <QTimer>

namespace csis::studio {

/// Connects Get changes, Share changes and the sharing status to git, which runs one operation at a time.
class SharingController : public QObject
{
    Q_OBJECT

public:
    SharingController(shell::MainWindow *window, SaveGuard *saving);
    ~SharingController() override;

    /// Whether git is changing the project's files.
    bool isMerging() const { return m_merges > 0; }
    /// Reads what is uncommitted again soon, without contacting the remote.
    void refreshSoon() { m_soon.start(); }

private:
    /// Calls `then` with the result of `job`, unless the project is closed before.
    template<class Job, class Then> void inBackground(const QString &root, Job job, Then then);
    /// Does not start while a run writes meta-state.
    void afterSaving(const std::function<void()> &then);
    void cancel();
    void showProgress(const QString &text);
    void refresh(bool fetches);
    void showDialog(const desk::SharingStatus &status);
    void receive(const QList<desk::MergeConflict> &resolved);
    void askToResolve(QList<desk::MergeConflict> conflicts);
    void clone();
    QString proposedMessage() const;

    shell::MainWindow *m_window;
    shell::Workspace *m_workspace;
    SaveGuard *m_saving;
    QTimer m_soon;
    QTimer m_fetching;
    QString m_fetchProblem;
    std::atomic<int> m_merges = 0;
    std::stop_source m_stop;
    QThreadPool m_pool;
};

} // namespace csis::studio
