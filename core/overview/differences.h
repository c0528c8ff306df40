// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/attention.h"

namespace csis::overview {

/// The entries for what is not in AWS as it was applied, and for a check of that which is incomplete.
QList<Attention> findDifferences(const Facts &facts, const QList<DeployedRow> &rows);

} // namespace csis::overview
