// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/estimate.h"
#include "widgets/look/pricebutton.h"

namespace csis::shell {

/// An item's price with its charges. Empty if it costs nothing. If `applied` has another amount for the
/// item, the price shows the change.
look::Price priceOf(const config::Configuration &project, const model::ItemRef &item,
                    const cost::Estimate &estimate, const cost::Estimate &applied = {});

} // namespace csis::shell
