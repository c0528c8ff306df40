// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/review.h"

namespace csis::cli {

/// The reasons why a run did not succeed, each with its rule, and then the next steps. In a pipe they would
/// otherwise be far above the end. `arguments` are those of this command, for a remedy that repeats it.
QStringList closingLines(const runreview::Review &review, const QStringList &arguments);

} // namespace csis::cli
