// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QCoreApplication>

namespace csis::shell {

/// Previews the removal of the users in a selection, and makes it one undo step.
class UserRemovalSheet
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::UserRemovalSheet)

public:
    /// The command that opens the sheet. There is none if no selected item is a declared user.
    static QList<PaletteEntry> entries(Workspace *workspace, const QList<model::ItemRef> &selected);

private:
    static void open(Workspace *workspace, const QList<model::ItemRef> &selected);
};

} // namespace csis::shell
