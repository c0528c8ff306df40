// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/budget.h"
#include "workers/instances/usagequery.h"

namespace csis::runs {

/// All that overview::ledgerOf() and overview::costOutlook() need from AWS.
struct MonthCost
{
    overview::UsageReport usage;
    Result<cloud::BudgetReport> budget; ///< the error says why the account's spending is unknown
};

/// Reads the use of the instances and storages, what else is billed, and the budget. `status` must have all
/// instances in the scope. A scope with names leaves out everything else that is billed.
MonthCost readMonthCost(const DeployedProject &project, const operations::DeploymentStatus &status,
                        const cost::PriceBook &prices, const UsageScope &scope = {});

} // namespace csis::runs
