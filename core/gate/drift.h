// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/jsonview.h"

namespace csis::gate {

/// Whether an update in a plan's `resource_drift` is explained without anyone having changed the resource.
bool isExpectedDrift(const json::dom::element &change);

} // namespace csis::gate
