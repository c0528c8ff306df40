// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/jsonparse.h"

#include "core/base/jsonnumbers.h"

namespace csis::gate::json {

simdjson::error_code parsePadded(simdjson::dom::parser &parser, std::string_view text,
                                 simdjson::dom::element &root)
{
    const auto error = parser.parse(text.data(), text.size(), false).get(root);
    if (error != simdjson::BIGINT_ERROR && error != simdjson::NUMBER_ERROR)
        return error;
    const QByteArray tagged = tagNumbers(text, WideNumbers::BeyondInteger);
    return parser.parse(tagged.constData(), std::size_t(tagged.size())).get(root);
}

} // namespace csis::gate::json
