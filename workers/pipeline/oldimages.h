// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/checkout.h"

namespace csis::runs {

/// Notes the new instances that would boot an AMI that is months old, and offers the current one.
void noteOldImages(const Checkout &checkout);

} // namespace csis::runs
