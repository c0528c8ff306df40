// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/attention.h"

namespace csis::overview {

/// Advice on what is paid for and not used, the largest saving first. It leaves out what the user has
/// dismissed.
QList<Attention> findSavings(const Facts &facts, const QList<DeployedRow> &rows);

} // namespace csis::overview
