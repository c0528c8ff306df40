// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/policy.h"

#include "core/gate/judge.h"
#include "core/stateless/numerickeys.h"
#include "core/stateless/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {

bool RecordOnly::covers(const QString &type, const QString &address) const
{
    return types.contains(type) || std::ranges::any_of(addresses, [&address](const QString &entry) { return gate::sanctions(entry, address); });
}

bool Policy::adopts(const QString &address) const
{
    return declaredUntagged == Taken::Adopt || adoptIds.contains(address)
        || std::ranges::any_of(adopt, [&address](const QString &entry) { return gate::sanctions(entry, address); });
}

bool Policy::isForeign(const QString &address) const
{
    return std::ranges::any_of(foreign, [&address](const QString &entry) { return gate::sanctions(entry, address); });
}

Address Policy::moved(const Address &address) const
{
    const QString text = address.text();
    for (const auto &[from, to] : moves) {
        for (const QString &spelling : {from, asTagged(from)}) {
            if (gate::sanctions(spelling, text))
                return parseAddress(to + text.sliced(spelling.size())).value_or(address);
        }
    }
    return address;
}

bool Policy::preserves(const QMap<QString, QString> &tags) const
{
    return !tagKey.isEmpty() && tags.contains(tagKey) && (tagValue.isEmpty() || tags.value(tagKey) == tagValue);
}

Result<void> Policy::set(const QString &quadrant, const QString &verb)
{
    const auto choose = [&]<class T>(T &cell, const QMap<QString, T> &verbs) -> Result<void> {
        if (!verbs.contains(verb))
            return failure(u"stateless.policy-verb"_s, tr("'%1' is not valid for %2. Use one of: %3.").arg(verb, quadrant, verbs.keys().join(u", "_s)));
        cell = verbs.value(verb);
        return {};
    };
    if (quadrant == "declared_tagged"_L1)
        return choose(untagsDeclared, {{u"converge"_s, false}, {u"keep"_s, false}, {u"report"_s, false}, {u"untag"_s, true}});
    if (quadrant == "declared_untagged"_L1) {
        using enum Taken;
        return choose(declaredUntagged, {{u"refuse"_s, Refuse}, {u"adopt"_s, Adopt}, {u"converge"_s, Adopt}, {u"keep"_s, Report}, {u"report"_s, Report}});
    }
    if (quadrant == "undeclared_tagged"_L1) {
        using enum Undeclared;
        return choose(undeclaredTagged, {{u"delete"_s, Delete}, {u"keep"_s, Keep}, {u"report"_s, Keep}, {u"untag"_s, Untag}});
    }
    if (quadrant == "undeclared_untagged"_L1) {
        using enum Foreign;
        return choose(undeclaredUntagged, {{u"keep"_s, Keep}, {u"report"_s, Report}, {u"delete"_s, Delete}});
    }
    return failure(u"stateless.policy-verb"_s,
                   tr("Unknown policy '%1'. Use declared_tagged, declared_untagged, undeclared_tagged or undeclared_untagged.").arg(quadrant));
}

Result<void> Policy::validate() const
{
    if (undeclaredUntagged == Foreign::Delete && scope.isEmpty()) {
        return failure(u"stateless.policy-scope"_s, tr("undeclared_untagged = \"delete\" would cover the whole account. Add a scope block with "
                                                       "services, types or regions to the policy in estate.csis.hcl."));
    }
    return {};
}

} // namespace csis::stateless
