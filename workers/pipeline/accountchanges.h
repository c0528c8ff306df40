// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/decisions.h"

namespace csis::runs {

/// Writes the root module of each account that has to change. An account gets a plan only if the readiness
/// check or its record shows a difference, so that other runs need neither its time nor its permissions.
StageResult decideAccounts(Checkout &checkout, const Observation &seen, Decisions &decisions);

/// Why an account stays as it is, and what depends on that.
struct AccountFailure
{
    Error cause;
    bool lacksStateBucket = false;
    bool needsNewRole = false; ///< a plan that has passed the gate relies on a role of the account's plan
    bool isOnlyBudget = false;
};

/// Goes on without the change of an account, unless the run depends on what is missing there.
StageResult giveUpAccount(const Checkout &checkout, const AccountReadiness &account,
                          const AccountFailure &failure, pending::ApplyProgress &progress);

} // namespace csis::runs
