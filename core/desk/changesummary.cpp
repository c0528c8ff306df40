// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/changesummary.h"

#include "core/aws/accountsettings.h"
#include "core/cost/costtext.h"
#include "core/desk/reviewtext.h"
#include "core/desk/unlistedchanges.h"
#include "core/gate/datalesstypes.h"
#include "core/review/changetext.h"

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

using review::ChangeText;

QString unlistedPhrase(const QList<SettingChange> &changes)
{
    constexpr qsizetype longest = 60;
    QStringList texts;
    for (const SettingChange &change : changes) {
        if (change.before.isEmpty())
            texts.append(u"%1 (%2)"_s.arg(change.key, change.after));
        else
            texts.append(change.before.size() > longest || change.after.size() > longest
                             ? change.key
                             : ChangeText::setting(change));
    }
    return ChangeSummary::tr("the plan also changes %1").arg(ChangeText::names(texts));
}

QString terminatedFirst()
{
    return ChangeSummary::tr("it is terminated before the new one is launched, which will be running");
}

} // namespace

QString ChangeSummary::irreversiblePart(const SummaryLine &line, bool keepsSnapshot,
                                        const QList<SettingChange> &settings)
{
    const bool isInstance = line.item.kind == "instances"_L1;
    if (line.action == ReviewAction::Destroy || line.action == ReviewAction::Replace) {
        if (keepsSnapshot && isInstance && line.action == ReviewAction::Replace)
            return tr("Its root volume is deleted after a snapshot.") + u' ' +
                   ChangeText::offDuringSnapshot();
        if (keepsSnapshot)
            return isInstance ? tr("Its root volume is deleted after a snapshot.")
                              : tr("Its volume is deleted after a snapshot.");
        return isInstance ? tr("The files on its root volume are lost.") : tr("Its data is lost.");
    }
    const bool grows = std::ranges::any_of(settings, [](const SettingChange &one) {
        return one.obstacle.isEmpty() && (one.key == "size"_L1 || one.key == "root_volume_size"_L1);
    });
    return grows && line.action == ReviewAction::Update ? tr("The volume cannot shrink again.") : QString();
}

SummaryLine ChangeSummary::plannedLine(const ItemChanges &planned, const Expected &expected,
                                       const CommandHints &hints)
{
    SummaryLine line{.item = planned.item,
                     .root = planned.root,
                     .action = planned.action,
                     .cost = planned.cost,
                     .applied = planned.applied,
                     .advice = ChangeText::advice(expected, hints)};
    const QList<SettingChange> unlisted =
        planned.action == ReviewAction::Update || planned.item.kind == aws::accountsKind
            ? unlistedChanges(planned, expected)
            : QList<SettingChange>();
    QStringList phrases;
    if (planned.item.kind.isEmpty()) {
        if (std::ranges::contains(planned.resources, u"aws_security_group"_s, &ResourceChange::type))
            phrases.append(tr("the security group of the instances"));
        if (std::ranges::any_of(planned.resources, gate::isPublishedProgram, &ResourceChange::address))
            phrases.append(tr("the program that new instances fetch"));
        line.text = phrases.join(u", "_s);
        return line;
    }
    const bool isNew = expected.action == Expected::Action::Create && planned.item.kind != aws::accountsKind;
    if (planned.action == ReviewAction::Create && isNew)
        phrases = ChangeText::creationPhrases(expected);
    else if (planned.action == ReviewAction::Forget)
        phrases.append(tr("it stays in AWS, and is still billed"));
    else if (planned.action < ReviewAction::Forget && !planned.destroysData)
        phrases.append(tr("an earlier run ended while creating it, and it was never used"));
    else if (!isNew)
        phrases = ChangeText::phrases(expected);
    line.exceedsList =
        !unlisted.isEmpty() || (planned.action != ReviewAction::Update && expected.name.isEmpty());
    if (!unlisted.isEmpty())
        phrases.append(unlistedPhrase(unlisted));
    if (planned.action == ReviewAction::Replace && planned.item.kind == "instances"_L1 &&
        planned.destroysData)
        phrases.append(terminatedFirst());
    if (planned.isAdopted)
        phrases.append(tr("what already exists in AWS is adopted"));
    if (planned.isExposed)
        phrases.append(tr("it becomes less protected"));
    line.text = phrases.join(planned.action == ReviewAction::Create ? u", "_s : u"; "_s);
    if (planned.destroysData || planned.action == ReviewAction::Update)
        line.irreversible = irreversiblePart(line, planned.effects.contains(events::EffectKind::Snapshot),
                                             expected.settings + unlisted);
    line.isFinal = planned.destroysData && !planned.effects.contains(events::EffectKind::Snapshot);
    if (planned.destroysData && line.irreversible.isEmpty())
        line.irreversible = tr("This change destroys data.");
    return line;
}

SummaryLine ChangeSummary::expectedLine(const Expected &expected, const CommandHints &hints)
{
    constexpr std::array actions{ReviewAction::Update, ReviewAction::Create, ReviewAction::Replace,
                                 ReviewAction::Destroy, ReviewAction::Forget};
    SummaryLine line{.item = {expected.kind, expected.name},
                     .root = expected.root,
                     .action = actions.at(std::size_t(expected.action)),
                     .cost = {.monthly = expected.monthly,
                              .addsUsage = expected.addsUsage,
                              .hasUnknown = expected.hasUnknownPrice},
                     .isPlanned = false,
                     .advice = ChangeText::advice(expected, hints),
                     .isApplicable = review::isApplicable(expected)};
    line.text = line.action == ReviewAction::Create ? ChangeText::creationPhrases(expected).join(u", "_s)
                                                    : ChangeText::phrases(expected).join(u"; "_s);
    if (line.action == ReviewAction::Replace && expected.kind == "instances"_L1)
        line.text += (line.text.isEmpty() ? QString() : u"; "_s) + terminatedFirst();
    line.irreversible = irreversiblePart(line, expected.keepsSnapshot, expected.settings);
    return line;
}

QString ChangeSummary::accessSentence(const AccessChange &change, const QStringList &instances)
{
    using enum AccessChange::Kind;
    const QString where = ChangeText::names(instances);
    switch (change.kind) {
    case LosesLogin:
        return tr("%1 loses access to %2, and their sessions end. Their files are kept.")
            .arg(change.user, where);
    case LosesSudo:
        return tr("%1 loses sudo on %2.").arg(change.user, where);
    case LosesKey:
        return tr("A key of %1 stops working on %2.").arg(change.user, where);
    case IsRenamed:
        return tr("%1 becomes %2 on %3, with the same files.").arg(change.formerName, change.user, where);
    case GainsLogin:
        return (change.wasRevoked ? tr("%1 gets back the revoked access to %2.")
                                  : tr("%1 gains access to %2."))
            .arg(change.user, where);
    case HasNoKey:
        return tr("%1 has no SSH key and cannot log in to %2.").arg(change.user, where);
    case GainsSudo:
        return (change.wasRevoked ? tr("%1 gets back the revoked sudo on %2.") : tr("%1 gains sudo on %2."))
            .arg(change.user, where);
    case HasDocker:
        return tr("%1 has root access to %2 through Docker.").arg(change.user, where);
    case LosesDocker:
        return tr("%1 loses Docker on %2, and their sessions end.").arg(change.user, where);
    case GainsKey:
        return (change.wasRevoked ? tr("A revoked key of %1 works again on %2.")
                                  : tr("%1 gains a key on %2."))
            .arg(change.user, where);
    }
    std::unreachable();
}

void ChangeSummary::addTo(Review &review, const events::Forecast &forecast)
{
    QHash<model::ItemRef, Expected> expectations;
    for (const Expected &one : forecast.items)
        expectations.insert(one.ref(), one);
    for (const ItemChanges &planned : std::as_const(review.items)) {
        if (std::ranges::contains(review.gates, planned.root, &events::Gate::root))
            review.summary.append(plannedLine(planned, expectations.value(planned.item), review.hints));
    }
    for (const Expected &one : forecast.items) {
        const bool isPlanned =
            one.root.isEmpty() || std::ranges::contains(review.gates, one.root, &events::Gate::root);
        // No plan shows a policy such as `protect`, or a change that no apply makes.
        if (isPlanned && (one.action != Expected::Action::Update ||
                          std::ranges::contains(review.items, one.ref(), &ItemChanges::item)))
            continue;
        SummaryLine &line = review.summary.emplace_back(expectedLine(one, review.hints));
        line.isPlanned = isPlanned;
        line.isFinal = one.isDeleted() && !one.keepsSnapshot;
        line.applied =
            review.remaining && !std::ranges::contains(review.remaining->items, one.ref(), &Expected::ref);
    }
    std::ranges::stable_sort(review.summary, {}, [](const SummaryLine &line) {
        return std::tuple(!line.isFinal, line.irreversible.isEmpty(), line.item.kind.isEmpty(), line.action);
    });

    std::map<std::pair<bool, AccessChange>, QStringList> access; // true if it waits for a start
    for (const SummaryLine &line : std::as_const(review.summary)) {
        const Expected expected = expectations.value(line.item);
        for (const AccessChange &change : expected.access)
            access[{expected.waitsForStart(), change}].append(line.item.name);
    }
    for (auto &[change, instances] : access) {
        instances.sort();
        const QString sentence = accessSentence(change.second, instances);
        review.access.append(
            change.first ? tr("When %1 starts: %2").arg(ChangeText::names(instances), sentence) : sentence);
    }
}

QString ChangeSummary::actionText(const SummaryLine &line)
{
    return line.isApplicable ? ReviewText::action(line.action) : tr("Not in effect");
}

QString ChangeSummary::text(const SummaryLine &line)
{
    QString text = u"%1: %2"_s.arg(ReviewText::item(line.item), actionText(line));
    if (!line.text.isEmpty())
        text += u" – "_s + line.text;
    if (!line.cost.isEmpty())
        text += u" (%1)"_s.arg(cost::CostText::difference(line.cost));
    QStringList sentences{text + u'.', line.irreversible, line.advice,
                          line.isPlanned ? QString() : tr("Not planned yet.")};
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

} // namespace csis::desk
