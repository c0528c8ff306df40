// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/attention.h"

namespace csis::overview {

/// The entries as the Overview lists them: several of one kind share a line, whose log has each of
/// them.
QList<Attention> groupedByKind(const QList<Attention> &entries);

} // namespace csis::overview
