// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/review.h"

#include <QJsonObject>

namespace csis::cli {

/// What --json adds to the summary of `plan` and `apply`.
QJsonObject reviewJson(const runreview::Review &review);

} // namespace csis::cli
