// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/backgroundcommand.h"
#include "app/studio/saveguard.h"
#include "widgets/operations/commanddialog.h"
#include "widgets/operations/reviewoffer.h"
#include "widgets/shell/mainwindow.h"

namespace csis::studio {

/// Carries out a CommandRequest: completes it from the command's declaration, lets the user confirm it, and
/// runs it in its dialog, in its rows, or as a run.
class CommandLauncher : public QObject
{
    Q_OBJECT

public:
    /// `project` gives the invocation without a command.
    CommandLauncher(shell::MainWindow *window, SaveGuard *saving, std::function<Invocation()> project);

    void launch(const shell::CommandRequest &request);

Q_SIGNALS:
    /// Files or resources may have changed.
    void finished();

private:
    void readDeclarations(const shell::CommandRequest &request);
    void showDialog(const shell::CommandRequest &request, const Invocation &invocation);
    void runInDialog(shell::CommandDialog *dialog, const shell::CommandRequest &request,
                     const Invocation &invocation);
    void readChoices(shell::CommandDialog *dialog, const shell::CommandField &field);
    void finishPreparing(shell::CommandDialog *dialog, const shell::CommandRequest &request,
                         const shell::ReviewOffer::Texts &before);
    void runInRows(const shell::CommandRequest &request, const Invocation &invocation);
    Invocation invocationOf(const shell::CommandRequest &request, const QStringList &globalOptions) const;

    shell::MainWindow *m_window;
    shell::Workspace *m_workspace;
    SaveGuard *m_saving;
    std::function<Invocation()> m_project;
    QList<desk::CommandDeclaration> m_declarations;
};

} // namespace csis::studio
