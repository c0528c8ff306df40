// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateless/run.h"

namespace csis::cli {

/// Prints the changes, the gate's result and what would allow a blocked change.
void showPlanned(const stateless::Planned &planned);
void showForeign(const stateless::ForeignReport &report);

QJsonObject plannedJson(const stateless::Planned &planned, bool applied);
QJsonObject foreignJson(const stateless::ForeignReport &report);

} // namespace csis::cli
