// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/estate.h"
#include "core/stateless/planview.h"

namespace csis::stateless {

/// A change with the attributes that are worth showing.
events::EstateChange changeOf(const PlannedInstance &instance);
/// Whether `change`, the result of changeOf(), affects nothing but ownership tags.
bool changesOnlyTags(const PlannedInstance &instance, const events::EstateChange &change);

} // namespace csis::stateless
