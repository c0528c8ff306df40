// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <simdjson.h>

#include <string_view>

namespace csis::gate::json {

/// Parses a plan, a state or a part of one. Integers beyond 64 bits become tagged strings, which number() and
/// canonical() understand. `text` must be followed by SIMDJSON_PADDING readable bytes.
simdjson::error_code parsePadded(simdjson::dom::parser &parser, std::string_view text,
                                 simdjson::dom::element &root);

} // namespace csis::gate::json
