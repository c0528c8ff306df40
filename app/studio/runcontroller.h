// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/invocation.h"
#include "app/studio/saveguard.h"
#include "widgets/shell/mainwindow.h"
#include "workers/desk/desk.h"
#include "workers/live/runclient.h"

namespace csis::studio {

/// Starts, answers and stops the open project's run, and follows the runs that other programs started.
class RunController : public QObject
{
    Q_OBJECT

public:
    /// `project` gives the invocation without a command.
    RunController(shell::MainWindow *window, desk::Desk *desk, SaveGuard *saving,
                  std::function<Invocation()> project);

    /// No run starts while `isMerging` returns true.
    void setMergeCheck(std::function<bool()> isMerging) { m_isMerging = std::move(isMerging); }
    live::RunClient *client() { return &m_client; }
    /// Whether a run of this window is starting or running.
    bool isActive() const { return m_starting || m_client.isRunning(); }
    /// Calls `then` from the event loop once no run is active. With `stops`, it first asks the run to stop.
    void afterRun(bool stops, const std::function<void()> &then);
    void cancelAfterRun() { m_afterRun = nullptr; }

private:
    void connectClient();
    void connectHistory();
    void start(const run::RunChoice &choice);
    void stop();
    void runsListed(const QString &root, const QList<desk::PastRun> &runs);
    void showPastRun(const QString &id);
    void unfollow(QString &id);

    shell::MainWindow *m_window;
    shell::RunsPage *m_page;
    desk::Desk *m_desk;
    std::function<Invocation()> m_project;
    live::RunClient m_client;
    std::optional<Invocation> m_starting; ///< while its environment is being prepared
    std::function<void()> m_afterRun;
    std::function<bool()> m_isMerging;
    QString m_attached; ///< another program's run, which is shown as the current one
    QString m_past;     ///< the earlier run that is shown
    QString m_listed;   ///< the run for which the history was last read
};

} // namespace csis::studio
