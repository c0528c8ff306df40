// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/runreview/review.h"

namespace csis::runreview {

/// The line that causes a blocked replacement: a key of the item, or one that it takes from its builder.
/// Otherwise the item.
Location locationOf(const Remedy &remedy, const config::Configuration &configuration);

} // namespace csis::runreview
