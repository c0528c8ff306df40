// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

// What to write in place of a name that AWS or an instance would reject.
namespace csis::rules {

/// The name in lowercase letters, digits and hyphens. Empty if nothing of it is left.
QString hostLabel(const QString &name);
QString hostNameSuggestion(const QString &instance);

/// False only if `zone` cannot be the name of one of the region's zones.
bool mayBeZoneOf(const QString &zone, const QString &region);
/// Words `problem` for such a name, with a quick fix if it is clear which zone is meant.
void explainZoneName(Diagnostic &problem, const config::Configuration &project, const model::Item &item,
                     const QString &region);

} // namespace csis::rules
