// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/loader.h"

#include <stop_token>

namespace csis::rules {

/// Validates each inactive overlay against the project alone, and places all its problems in its own file.
/// `options.overlays` are the active ones. An error becomes a warning if it depends on another overlay, on
/// the environment or on what is deployed. The result is incomplete after a request to stop.
QList<Diagnostic> validateInactiveOverlays(const config::SourceTree &tree, const config::LoadOptions &options,
                                           const std::stop_token &stop = {});

} // namespace csis::rules
