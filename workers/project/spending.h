// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/budget.h"
#include "workers/runs/tree.h"

namespace csis::runs {

/// Reads the project's budget. The error says why the account's spending is unknown.
Result<cloud::BudgetReport> readSpending(const LoadedTree &tree);

} // namespace csis::runs
