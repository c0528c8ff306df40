// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/pending/itemcomparison.h"

namespace csis::pending {

/// Compares what an instance was launched with: its image, its mounts and its userdata.
void compareLaunch(const aws::Scope &scope, const aws::InstanceCall &call, ItemComparison &comparison,
                   Pending &pending);

} // namespace csis::pending
