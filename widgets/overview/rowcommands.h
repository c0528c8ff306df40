// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/overview/deployedrows.h"
#include "widgets/workspace/workspace.h"

#include <QCoreApplication>

namespace csis::shell {

using overview::DeployedRow;

/// The commands for some rows of the Overview. An error says why a command is not available.
class RowCommands
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::RowCommands)

public:
    RowCommands(Workspace *workspace, const QList<DeployedRow> &selected)
        : m_workspace(workspace), m_rows(selected)
    {
    }

    /// Every command that is available for the rows.
    QList<PaletteEntry> entries() const;

    /// The few of those that get a button, because they suit the state of all the rows.
    QList<PaletteEntry> buttons() const;

    /// It covers all instances that have `ssh_from`, whichever are selected.
    PaletteEntry sshInstructions() const;

    Result<CommandRequest> start() const;
    Result<CommandRequest> stop() const;
    Result<CommandRequest> restart() const;
    Result<CommandRequest> connect() const;
    Result<CommandRequest> forwardPort() const;
    Result<CommandRequest> snapshot() const;
    Result<CommandRequest> restore() const;
    Result<CommandRequest> rollBack() const;
    /// Does not depend on the selection.
    Result<CommandRequest> importStorage() const;
    /// The less common commands for one selected row.
    QList<CommandRequest> others() const;

private:
    PaletteEntry entry(const QString &icon, const QString &text, const CommandRequest &request) const;
    static QString stopExplanation(const QList<DeployedRow> &rows);
    bool isBusy(const DeployedRow &row) const;
    QStringList instancesExcept(const QString &state) const;
    /// The name of the one instance to log in to.
    Result<QString> loginTarget() const;
    CommandField userField() const;

    Workspace *m_workspace;
    QList<DeployedRow> m_rows;
};

} // namespace csis::shell
