// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QMenu>
#include <QMenuBar>

namespace csis::shell {

/// Arranges the registered actions in menus. Returns the submenu for recent projects.
QMenu *fillMenuBar(QMenuBar *bar, Workspace *workspace);

} // namespace csis::shell
