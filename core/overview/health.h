// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/attention.h"

namespace csis::overview {

/// The instances that have run out of memory, and the old ones that get no security updates.
QList<Attention> findUnhealthyInstances(const Facts &facts, const QList<DeployedRow> &rows);

} // namespace csis::overview
