// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/outlook.h"

#include "core/overview/ledger.h"

namespace csis::overview {

CostOutlook costOutlook(const Facts &facts, const QList<DeployedRow> &rows)
{
    return ledgerOf(facts, rows).outlook;
}

} // namespace csis::overview
