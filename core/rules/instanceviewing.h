// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"
#include "core/rules/rules.h"

#include <functional>

namespace csis::rules {

/// Checks the instances as the generator sees them. Views are made only for those that `selects` picks.
void forEachView(const Subject &subject, const std::function<bool(const model::Instance &)> &selects,
                 const std::function<void(const aws::InstanceView &, const model::AwsRuntime &)> &check);

} // namespace csis::rules
