// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

namespace csis::config {

/// Sets the keys under `config` that are not written, and whose default depends on the rest of the project.
void setProjectDefaults(Configuration &configuration);

} // namespace csis::config
