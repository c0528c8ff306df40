// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/summary.h"

namespace csis::overview {

/// One line of an item's details, as plain text.
struct ItemFact
{
    QString label;
    QString value;
};

/// What is known about an instance or a storage, the most asked first.
QList<ItemFact> itemFacts(const Summary &summary, const DeployedRow &row);

} // namespace csis::overview
