// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

namespace csis::studio {

/// Makes the commands that Studio's own messages suggest name the sandbox while it is the target.
void followTargetInHints(shell::Workspace *workspace);

} // namespace csis::studio
