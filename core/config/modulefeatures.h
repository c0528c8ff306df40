// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/sourcetree.h"

namespace csis::config {

/// Whether the project's instance module takes a compressed launch script. A remote module may be of any age,
/// so it counts as one that does not. One that is still to be copied will be current.
bool modulesCompress(const Files &files, const SourceTree &tree);

} // namespace csis::config
