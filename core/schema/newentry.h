// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/completion.h"

#include <optional>

namespace csis::schema {

/// Proposes a whole entry of the list that a line can continue, with the keys that it usually needs and
/// without values. It replaces the whole line.
std::optional<Completion> newEntryAt(const Kind &document, QStringView text, int line);

} // namespace csis::schema
