// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

namespace csis::lifecycle {

/// What a message calls a root module. A project in one file never names its root modules, so Studio says
/// what they hold, as in "lab (instances)".
QString shownName(const config::Configuration &configuration, const QString &root);

} // namespace csis::lifecycle
