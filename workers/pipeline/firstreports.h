// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/checkout.h"

namespace csis::runs {

/// Waits for the reports of the instances with live updates that a root module has just launched, and records
/// them. It also sends the updates among `unsent`, whose step a failure has kept from running. Progress is
/// the output of `step`.
Result<void> awaitReports(Checkout &checkout, const lifecycle::Root &root, const meta::MetaState &before,
                          const gate::DetailedPlan &plan, const QList<events::SideEffect> &unsent,
                          const QString &step);

/// A failed apply skips its side effects, but the instances that it has launched wait for their grants.
Result<void> grantAfterFailure(const Checkout &checkout, const lifecycle::Root &root,
                               const QList<events::SideEffect> &effects);

} // namespace csis::runs
