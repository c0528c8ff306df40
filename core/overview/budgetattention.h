// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/attention.h"
#include "core/overview/outlook.h"

namespace csis::overview {

/// An entry if the budget is spent, or will be this month.
QList<Attention> findBudgetProblems(const Facts &facts, const CostOutlook &outlook);

} // namespace csis::overview
