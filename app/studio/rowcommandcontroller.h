// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/backgroundcommand.h"
#include "widgets/workspace/workspace.h"

namespace csis::studio {

/// Runs one command without a dialog, and shows its progress and result in the rows of its items. It deletes
/// itself when it has finished.
class RowCommandController : public QObject
{
    Q_OBJECT

public:
    RowCommandController(shell::Workspace *workspace, shell::CommandRequest request, Invocation invocation,
                         std::function<void()> retry, QObject *parent);

    void start();

Q_SIGNALS:
    void finished();

private:
    void conclude(int exitCode, const QString &errors);
    void openTerminal();
    void fail(const Advice &problem, const QString &log);
    void finish(const shell::LiveStatus::Activity &activity);
    /// The user may have gone on to another target or project, whose rows these are not.
    bool isShown() const { return m_root == m_workspace->root() && m_target == m_workspace->target(); }

    shell::Workspace *m_workspace;
    shell::CommandRequest m_request;
    Invocation m_invocation;
    std::function<void()> m_retry;
    QString m_root;
    run::Target m_target;
    BackgroundCommand m_command;
    QByteArray m_output;
};

} // namespace csis::studio
