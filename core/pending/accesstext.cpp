// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/accesstext.h"

#include "core/pending/changetext.h"
#include "core/pending/homelocations.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

using namespace Qt::StringLiterals;

namespace csis::pending {
namespace {

/// One change that several people can have in common.
struct AccessCause
{
    bool waitsForStart = false;
    AccessChange change; ///< without its user
    QStringList instances;
    QStringList people = {};
};

auto accessOrder(const AccessCause &cause)
{
    using enum AccessChange::Kind;
    constexpr std::array order{GainsSudo,   HasDocker, LosesLastDay, HasNoKey,   LosesSudo,  LosesKey,
                               LosesDocker, IsRenamed, GainsKey,     LosesLogin, GainsLogin, GetsLastDay};
    return std::tuple(!cause.change.wasRevoked, std::ranges::find(order, cause.change.kind) - order.begin(),
                      cause.people.size());
}

} // namespace

QStringList AccessText::sentences(const QList<events::PendingItem> &items)
{
    std::map<std::pair<bool, AccessChange>, QStringList> instancesByChange;
    QList<events::HomeLocation> homes;
    for (const events::PendingItem &item : items) {
        homes += item.homes;
        for (const AccessChange &change : item.access)
            instancesByChange[{item.waitsForStart(), change}].append(item.name);
    }
    QList<AccessCause> causes;
    for (auto &[key, instances] : instancesByChange) {
        instances.sort();
        instances.removeDuplicates();
        AccessCause cause{key.first, key.second, instances};
        const QString person = std::exchange(cause.change.user, {});
        const auto known = std::ranges::find_if(causes, [&](const AccessCause &one) {
            return one.waitsForStart == cause.waitsForStart && one.change == cause.change &&
                   one.instances == cause.instances;
        });
        (known == causes.end() ? causes.emplace_back(cause) : *known).people.append(person);
    }
    std::ranges::stable_sort(causes, {}, accessOrder);
    QStringList all;
    qsizetype afterLeavers = 0;
    for (const auto &[waitsForStart, change, instances, people] : std::as_const(causes)) {
        const QString text = sentence(change, people, instances);
        all.append(waitsForStart
                       ? (instances.size() == 1 ? tr("When %1 starts: %2") : tr("When %1 start: %2"))
                             .arg(ChangeText::list(instances), text)
                       : text);
        if (change.kind == AccessChange::Kind::LosesLogin)
            afterLeavers = all.size();
    }
    if (afterLeavers > 0)
        all.insert(afterLeavers, HomeLocations::sentences(homes).join(u' '));
    return all;
}

QString AccessText::sentence(const AccessChange &change, const QStringList &people,
                             const QStringList &instances)
{
    using enum AccessChange::Kind;
    constexpr qsizetype few = 3;
    const QString where = ChangeText::list(instances);
    const auto say = [&](QString one, QString several) {
        one.replace("%3"_L1, change.lastDay);
        several.replace("%3"_L1, change.lastDay);
        if (people.size() <= few)
            return (people.size() == 1 ? one : several).arg(ChangeText::list(people), where);
        // Whoever approves must be able to see every name.
        return tr("%1 They are %2.")
            .arg(several.arg(tr("%1 people").arg(people.size()), where), people.join(u", "_s));
    };
    switch (change.kind) {
    case LosesLogin:
        return say(tr("%1 loses access to %2, and their sessions end."),
                   tr("%1 lose access to %2, and their sessions end."));
    case LosesSudo:
        return say(tr("%1 loses sudo on %2."), tr("%1 lose sudo on %2."));
    case LosesKey:
        return say(tr("A key of %1 stops working on %2."), tr("Keys of %1 stop working on %2."));
    case IsRenamed:
        return tr("%1 becomes %2 on %3, with the same files. Their sessions end.")
            .arg(change.formerName, ChangeText::list(people), where);
    case GainsLogin:
        return change.wasRevoked ? say(tr("%1 gets back the revoked access to %2."),
                                       tr("%1 get back the revoked access to %2."))
                                 : say(tr("%1 gains access to %2."), tr("%1 gain access to %2."));
    case HasNoKey:
        return say(tr("%1 has no SSH key and cannot log in to %2."),
                   tr("%1 have no SSH key and cannot log in to %2."));
    case GainsSudo:
        return change.wasRevoked ? say(tr("%1 gets back the revoked sudo on %2."),
                                       tr("%1 get back the revoked sudo on %2."))
                                 : say(tr("%1 gains sudo on %2."), tr("%1 gain sudo on %2."));
    case HasDocker:
        return say(tr("%1 has root access to %2 through Docker."),
                   tr("%1 have root access to %2 through Docker."));
    case LosesDocker:
        return say(tr("%1 loses Docker on %2, and their sessions end."),
                   tr("%1 lose Docker on %2, and their sessions end."));
    case GetsLastDay:
        return say(tr("The last day of %1 on %2 is %3 (UTC). After it, their login and sessions end."),
                   tr("The last day of %1 on %2 is %3 (UTC). After it, their logins and sessions end."));
    case LosesLastDay:
        return say(tr("%1 can log in to %2 also after %3, which was their last day."),
                   tr("%1 can log in to %2 also after %3, which was the last day of each."));
    case GainsKey:
        return change.wasRevoked ? say(tr("A revoked key of %1 works again on %2."),
                                       tr("Revoked keys of %1 work again on %2."))
                                 : say(tr("%1 gains a key on %2."), tr("%1 gain a key on %2."));
    }
    std::unreachable();
}

} // namespace csis::pending
