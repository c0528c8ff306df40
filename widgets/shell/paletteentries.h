// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

// What the command palette offers, besides the operations on the current item.
namespace csis::shell {

/// Named as in the menus. An action that is disabled is listed, but cannot be run.
QList<PaletteEntry> actionEntries(const QList<QAction *> &actions);

/// One entry for each field in the forms of `current`, of the project and of its first items.
QList<PaletteEntry> fieldEntries(Workspace *workspace, const model::ItemRef &current);

} // namespace csis::shell
