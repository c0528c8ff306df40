// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/effect/savedplanview.h"
#include "widgets/run/runfollower.h"
#include "widgets/workspace/workspace.h"

#include <QAction>
#include <QObject>
#include <QTimer>

namespace csis::shell {

/// Decides when a speculative plan starts and when it is obsolete. A plan is due after a save, and starts
/// once its view is visible, the project is valid and no run is active.
class PlanOnSave : public QObject
{
    Q_OBJECT

public:
    explicit PlanOnSave(Workspace *workspace);

    SavedPlanView *view() const { return m_view; }
    /// Receives the output of the command that planAsked() starts.
    run::RunFollower *follower() const { return m_follower; }

    /// Each target has its own switch. A project opens with the sandbox's on and the cloud's off.
    bool isEnabled(run::Target target) const { return m_enabled.contains(target); }
    void setEnabled(run::Target target, bool enabled);
    void fileSaved();
    void setRunActive(bool active);
    /// Call when the view may have come into sight.
    void startIfDue();

Q_SIGNALS:
    void planAsked();
    void cancelAsked();

private:
    void reset();
    void showResult();
    void showWhetherOutdated();

    Workspace *m_workspace;
    QAction *m_action;
    SavedPlanView *m_view;
    run::RunFollower *m_follower = nullptr; ///< of the latest plan; null once that is obsolete
    QList<run::Target> m_enabled;
    QTimer m_pause{this}; ///< Save all saves several files
    QString m_digest;     ///< of the planned configuration; empty if there were unsaved edits
    bool m_due = false;
    bool m_runActive = false;
};

} // namespace csis::shell
