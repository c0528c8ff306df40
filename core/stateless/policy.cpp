// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/policy.h"

#include "core/gate/judge.h"
#include "core/stateless/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {

bool Policy::adopts(const QString &address) const
{
    return adoptIds.contains(address) || std::ranges::any_of(adopt, [&address](const QString &entry) { return gate::sanctions(entry, address); });
}

bool Policy::isForeign(const QString &address) const
{
    return std::ranges::any_of(foreign, [&address](const QString &entry) { return gate::sanctions(entry, address); });
}

Address Policy::moved(const Address &address) const
{
    const QString text = address.text();
    for (const auto &[from, to] : moves) {
        if (gate::sanctions(from, text))
            return parseAddress(to + text.sliced(from.size())).value_or(address);
    }
    return address;
}

Result<Policy::Undeclared> undeclaredPolicy(const QString &word)
{
    if (word == "delete"_L1)
        return Policy::Undeclared::Delete;
    if (word == "keep"_L1)
        return Policy::Undeclared::Keep;
    return failure(u"stateless.policy"_s, tr("Unknown policy '%1' for undeclared resources. Use delete or keep.").arg(word));
}

} // namespace csis::stateless
