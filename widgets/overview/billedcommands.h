// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QCoreApplication>

namespace csis::shell {

/// The commands for what costs money besides the instances and storages.
class BilledCommands
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::BilledCommands)

public:
    BilledCommands(Workspace *workspace, const QList<operations::BilledResource> &resources)
        : m_workspace(workspace), m_resources(resources)
    {
    }

    static QString title(const operations::BilledResource &one);
    static cost::ItemCost costOf(const operations::BilledResource &one);

    /// Those that apply to all the resources.
    QList<PaletteEntry> entries() const;
    std::optional<CommandRequest> removal() const;

private:
    std::optional<CommandRequest> restoration() const;

    Workspace *m_workspace;
    QList<operations::BilledResource> m_resources;
};

} // namespace csis::shell
