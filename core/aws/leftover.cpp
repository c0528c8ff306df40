// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/leftover.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::aws {

LeftoverKind leftoverKindOf(const QString &id)
{
    constexpr std::array prefixes{"default/csis-"_L1, "/csis/"_L1, "i-"_L1,  "policy-"_L1,  "vol-"_L1,
                                  "fsap-"_L1,         "fsmt-"_L1,  "sg-"_L1, "eipalloc-"_L1};
    static_assert(prefixes.size() == std::size_t(LeftoverKind::Unknown));
    const auto found =
        std::ranges::find_if(prefixes, [&](QLatin1StringView one) { return id.startsWith(one); });
    return LeftoverKind(found - prefixes.begin());
}

} // namespace csis::aws
