// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/preferences.h"
#include "core/desk/statelessoptions.h"

#include <QProcessEnvironment>

namespace csis::desk {

/// Validates the options and the folder, and returns the environment for a `stateless` command. Blocks.
Result<QProcessEnvironment> statelessEnvironment(const StatelessOptions &options,
                                                 const Preferences &preferences);

} // namespace csis::desk
