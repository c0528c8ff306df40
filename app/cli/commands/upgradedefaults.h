// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/globaloptions.h"

namespace csis::cli {

/// On a terminal, asks whether to upgrade a project with `defaults: 1`, so that the command can go on.
void offerDefaultsUpgrade(const GlobalOptions &global);

} // namespace csis::cli
