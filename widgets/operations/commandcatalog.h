// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

namespace csis::shell {

/// The commands of Studio's menus, with their wording and the choices that the open project offers. The
/// options and their types come from each command's declaration.
class CommandCatalog
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::CommandCatalog)

public:
    explicit CommandCatalog(const Workspace *workspace) : m_workspace(workspace) {}

    /// Adds an action "command.ID" for each of requests().
    static void addActions(Workspace *workspace);

    /// By ID.
    QMap<QString, CommandRequest> requests() const;
    /// One of requests(), with initial values by option.
    CommandRequest request(const QString &id, const QMap<QString, QString> &values = {}) const;

private:
    using Requests = QMap<QString, CommandRequest>;

    Requests projectRequests() const;
    Requests accessRequests() const;
    Requests accountRequests() const;
    Requests recoveryRequests() const;
    Requests imageRequests() const;
    Requests secretRequests() const;
    /// A required choice among the names of a kind.
    CommandField nameField(const QString &label, const QString &option, const QString &kind) const;

    CommandField deletedItemField() const;

    const Workspace *m_workspace;
};

} // namespace csis::shell
