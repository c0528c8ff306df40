// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "widgets/statepage/deployedrows.h"
#include "widgets/workspace/workspace.h"

#include <QCoreApplication>

namespace csis::shell {

/// The commands for the selected rows of the State page. An error says why a command is not available.
class RowCommands
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::RowCommands)

public:
    RowCommands(Workspace *workspace, const QList<DeployedRow> &selected)
        : m_workspace(workspace), m_rows(selected)
    {
    }

    /// A command that has a button on the State page.
    struct Button
    {
        QString icon;
        QString text;
        Result<CommandRequest> (RowCommands::*request)() const;
    };
    static QList<Button> buttons();
    /// Every command that is available for the rows.
    QList<PaletteEntry> entries() const;

    Result<CommandRequest> start() const;
    Result<CommandRequest> stop() const;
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
    bool isBusy(const DeployedRow &row) const;
    QStringList instancesExcept(const QString &state) const;
    /// The name of the one instance to log in to.
    Result<QString> loginTarget() const;
    CommandField userField() const;

    Workspace *m_workspace;
    QList<DeployedRow> m_rows;
};

} // namespace csis::shell
