// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/review.h"

#include <QJsonObject>

namespace csis::cli {

/// What --json adds to the summary of `plan` and `apply`.
QJsonObject reviewJson(const desk::Review &review);

} // namespace csis::cli
