// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/item.h"

#include <optional>

namespace csis::config {

/// The error for a `type` that names no builder, if it is an instance type or a volume type instead.
std::optional<Diagnostic> misplacedType(const model::Item &item, const QString &type);

} // namespace csis::config
