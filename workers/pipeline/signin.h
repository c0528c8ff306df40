// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/observation.h"

namespace csis::runs {

/// Fails when a runtime's credentials belong to the wrong account, or to another than `accounts` has.
/// Otherwise it enters the account there.
Result<void> checkAccount(const Checkout &checkout, const QString &runtime, const QStringList &roots,
                          AccountIds &accounts);

/// The runtimes that have no root module in this run because their last item is gone, while their account
/// still has to change. It may be billed for endpoints.
QStringList runtimesWithOnlyAnAccount(const Checkout &checkout, const QList<lifecycle::Root> &roots);

/// Checks the accounts of the root modules in `seen` and of `otherRuntimes`, and sends the event `target`.
StageResult signIn(Checkout &checkout, const QString &target, const QStringList &otherRuntimes,
                   Observation &seen);

} // namespace csis::runs
