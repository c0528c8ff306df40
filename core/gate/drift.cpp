// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/drift.h"

namespace csis::gate {
namespace {

using json::dom::element;

bool isEmptyValue(const element &value)
{
    return value.is_null() || (value.is_object() && json::membersOf(value).size() == 0) ||
           (value.is_array() && json::listOf(value).size() == 0);
}

// At the first refresh, a provider turns the maps and lists that were left out from null into empty ones.
bool isSameValue(const element &before, const element &after, std::string_view ignoredKey = {})
{
    if (isEmptyValue(before) && isEmptyValue(after))
        return true;
    if (before.is_object() && after.is_object() &&
        json::membersOf(before).size() == json::membersOf(after).size()) {
        for (const auto field : json::membersOf(after)) {
            const std::optional<element> earlier = json::member(before, field.key);
            if (!earlier ||
                ((ignoredKey.empty() || field.key != ignoredKey) && !isSameValue(*earlier, field.value)))
                return false;
        }
        return true;
    }
    if (before.is_array() && after.is_array() && json::listOf(before).size() == json::listOf(after).size()) {
        auto earlier = json::listOf(before).begin();
        for (const element item : json::listOf(after)) {
            if (!isSameValue(*earlier, item))
                return false;
            ++earlier;
        }
        return true;
    }
    return json::canonical(before) == json::canonical(after);
}

} // namespace

bool isExpectedDrift(const element &change)
{
    const std::optional<element> before = json::member(change, "before");
    const std::optional<element> after = json::member(change, "after");
    // If no difference is visible, then none is explained.
    if (!before || !after || json::canonical(*before) == json::canonical(*after))
        return false;
    // A run switches this on for `protect` after the apply, so the state learns of it only at the next one.
    constexpr std::string_view protection = "disable_api_termination";
    return isSameValue(*before, *after, json::isTrue(json::member(*after, protection)) ? protection : "");
}

} // namespace csis::gate
