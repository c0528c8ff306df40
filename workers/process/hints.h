// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/commandhint.h"
#include "core/base/remedies.h"

// The steps of a run are processes of their own, so the hints travel in the environment, as the target does.
namespace csis::process {

CommandHints hints();
/// Call it before any thread starts.
void exportHints(const CommandHints &hints);

inline QString mention(const Remedy &remedy)
{
    return hints().mention(remedy);
}

} // namespace csis::process
