// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/hcl/value.h"
#include "core/model/schedule.h"

namespace csis::aws {

/// The `schedule` argument of the instance module, with EventBridge Scheduler's cron expressions.
hcl::Value scheduleArgument(const model::Schedule &schedule, const QString &role);

} // namespace csis::aws
