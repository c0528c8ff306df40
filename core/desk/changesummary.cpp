// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/changesummary.h"

#include "core/cost/costtext.h"
#include "core/desk/reviewtext.h"

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

QString firstNames(const QStringList &names)
{
    constexpr qsizetype most = 8;
    return names.size() <= most ? names.join(u", "_s)
                                : ChangeSummary::tr("%1 and %2 more")
                                      .arg(names.first(most).join(u", "_s))
                                      .arg(names.size() - most);
}

QList<ChangeAspect> aspectsOfSettings(const QList<events::Forecast::Setting> &settings)
{
    using enum ChangeAspect::Kind;
    static const QHash<QString, ChangeAspect::Kind> kinds{
        {u"machine_type"_s, MachineType}, {u"root_volume_size"_s, RootSize}, {u"size"_s, Size}};
    QList<ChangeAspect> aspects;
    for (const auto &[key, before, after] : settings)
        aspects.append({kinds.value(key, Other), ReviewAction::Update, before, after, key});
    return aspects;
}

} // namespace

QStringList ChangeSummary::creationPhrases(const Expected &expected)
{
    QStringList phrases;
    if (expected.type == "efs"_L1)
        phrases.append(tr("shared folder"));
    else if (expected.type == "s3"_L1)
        phrases.append(tr("bucket"));
    for (const auto &[key, before, after] : expected.settings) {
        if (key == "size"_L1)
            phrases.append(tr("%1 GiB volume").arg(after));
        else if (key == "snapshot_id"_L1)
            phrases.append(tr("restored from %1").arg(after));
        else if (key == "backup"_L1)
            phrases.append(tr("with backups"));
        else if (key == "image"_L1)
            phrases.append(tr("image %1").arg(after));
        else if (key == "internet"_L1)
            phrases.append(tr("internet access"));
        else
            phrases.append(after);
    }
    if (!expected.attached.isEmpty())
        phrases.append(tr("mounts %1").arg(firstNames(expected.attached)));
    return phrases;
}

QString ChangeSummary::phrase(const ChangeAspect &aspect)
{
    using enum ChangeAspect::Kind;
    const bool begins = aspect.action == ReviewAction::Create;
    const bool ends = aspect.action == ReviewAction::Destroy;
    switch (aspect.kind) {
    case MachineType:
        return tr("changes from %1 to %2, which restarts it if it runs").arg(aspect.before, aspect.after);
    case RootSize:
        return tr("its root volume grows from %1 to %2 GiB").arg(aspect.before, aspect.after);
    case Size:
        return tr("grows from %1 to %2 GiB").arg(aspect.before, aspect.after);
    case Schedule:
        if (begins || ends)
            return begins ? tr("gets a scheduled start or stop") : tr("loses a scheduled start or stop");
        return tr("its schedule changes");
    case Backups:
        if (begins || ends)
            return begins ? tr("backups are turned on") : tr("backups are turned off");
        return tr("its backup settings change");
    case Tags:
        return tr("its tags change");
    case Other:
        return tr("%1 changes").arg(aspect.path.section(u'.', 0, 0).section(u'[', 0, 0));
    case Attach:
    case Detach:
    case Network:
    case Accounts:
    case Members:
    case Name:
        break; // the forecast says these better
    }
    return {};
}

QStringList ChangeSummary::updatePhrases(const Expected &expected, const QList<ChangeAspect> &aspects)
{
    QStringList phrases;
    if (!expected.formerName.isEmpty())
        phrases.append(tr("renamed from %1, with its data").arg(expected.formerName));
    for (const ChangeAspect &aspect : aspects)
        phrases.append(phrase(aspect));
    if (!expected.attached.isEmpty())
        phrases.append(tr("attaches %1").arg(firstNames(expected.attached)));
    if (!expected.detached.isEmpty())
        phrases.append(
            tr("unmounts %1, which ends the programs that use it").arg(firstNames(expected.detached)));
    phrases += expected.updates;
    phrases.removeAll(QString());
    phrases.removeDuplicates();
    return phrases;
}

QString ChangeSummary::irreversiblePart(const SummaryLine &line, bool keepsSnapshot,
                                        const QList<ChangeAspect> &aspects)
{
    const bool isInstance = line.item.kind == "instances"_L1;
    if (line.action == ReviewAction::Destroy || line.action == ReviewAction::Replace) {
        if (keepsSnapshot)
            return isInstance ? tr("Its root volume is deleted after a snapshot.")
                              : tr("Its volume is deleted after a snapshot.");
        return isInstance ? tr("The files on its root volume are lost.") : tr("Its data is lost.");
    }
    const bool grows = std::ranges::any_of(aspects, [](const ChangeAspect &one) {
        return one.kind == ChangeAspect::Kind::Size || one.kind == ChangeAspect::Kind::RootSize;
    });
    return grows && line.action == ReviewAction::Update ? tr("The volume cannot shrink again.") : QString();
}

SummaryLine ChangeSummary::plannedLine(const ItemChanges &planned, const Expected &expected)
{
    SummaryLine line{.item = planned.item,
                     .root = planned.root,
                     .action = planned.action,
                     .cost = planned.cost,
                     .applied = planned.applied};
    const QList<ChangeAspect> aspects = aspectsOf(planned);
    QStringList phrases;
    if (planned.item.kind.isEmpty()) {
        if (std::ranges::contains(planned.resources, u"aws_security_group"_s, &ResourceChange::type))
            phrases.append(tr("the security group of the instances"));
        line.text = phrases.value(0);
        return line;
    }
    if (planned.action == ReviewAction::Create)
        phrases = creationPhrases(expected);
    else if (planned.action == ReviewAction::Forget)
        phrases.append(tr("it stays in AWS, and is still billed"));
    else if (planned.action > ReviewAction::Forget)
        phrases = updatePhrases(expected, aspects);
    else if (!planned.destroysData)
        phrases.append(tr("an earlier run ended while creating it, and it was never used"));
    if (planned.isExposed)
        phrases.append(tr("it becomes less protected"));
    line.text = phrases.join(planned.action == ReviewAction::Create ? u", "_s : u"; "_s);
    if (planned.destroysData || planned.action == ReviewAction::Update)
        line.irreversible =
            irreversiblePart(line, planned.effects.contains(events::EffectKind::Snapshot), aspects);
    if (planned.destroysData && line.irreversible.isEmpty())
        line.irreversible = tr("This change destroys data.");
    return line;
}

SummaryLine ChangeSummary::expectedLine(const Expected &expected)
{
    constexpr std::array actions{ReviewAction::Update, ReviewAction::Create, ReviewAction::Replace,
                                 ReviewAction::Destroy};
    SummaryLine line{.item = {expected.kind, expected.name},
                     .root = expected.root,
                     .action = actions.at(std::size_t(expected.action)),
                     .cost = {.monthly = expected.monthly,
                              .addsUsage = expected.addsUsage,
                              .hasUnknown = expected.hasUnknownPrice},
                     .isPlanned = false};
    const QList<ChangeAspect> aspects = aspectsOfSettings(expected.settings);
    line.text = line.action == ReviewAction::Create ? creationPhrases(expected).join(u", "_s)
                                                    : updatePhrases(expected, aspects).join(u"; "_s);
    line.irreversible = irreversiblePart(line, expected.keepsSnapshot, aspects);
    return line;
}

QString ChangeSummary::accessSentence(const AccessChange &change, const QStringList &instances)
{
    using enum AccessChange::Kind;
    const QString where = firstNames(instances);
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
        return tr("%1 gains access to %2.").arg(change.user, where);
    case GainsSudo:
        return tr("%1 gains sudo on %2.").arg(change.user, where);
    case GainsKey:
        return tr("%1 gains a key on %2.").arg(change.user, where);
    }
    std::unreachable();
}

void ChangeSummary::addTo(Review &review, const events::Forecast &forecast)
{
    QHash<model::ItemRef, Expected> expectations;
    for (const Expected &one : forecast.items)
        expectations.insert({one.kind, one.name}, one);
    for (const ItemChanges &planned : std::as_const(review.items)) {
        if (std::ranges::contains(review.gates, planned.root, &events::Gate::root))
            review.summary.append(plannedLine(planned, expectations.value(planned.item)));
    }
    for (const Expected &one : review.expected.value_or(QList<Expected>()))
        review.summary.append(expectedLine(one));
    std::ranges::stable_sort(review.summary, {}, [](const SummaryLine &line) {
        return std::tuple(line.irreversible.isEmpty(), line.item.kind.isEmpty(), line.action);
    });

    std::map<AccessChange, QStringList> access;
    for (const SummaryLine &line : std::as_const(review.summary)) {
        for (const AccessChange &change : expectations.value(line.item).access)
            access[change].append(line.item.name);
    }
    for (auto &[change, instances] : access) {
        instances.sort();
        review.access.append(accessSentence(change, instances));
    }
}

QString ChangeSummary::text(const SummaryLine &line)
{
    QString text = u"%1: %2"_s.arg(ReviewText::item(line.item), ReviewText::action(line.action));
    if (!line.text.isEmpty())
        text += u" – "_s + line.text;
    if (!line.cost.isEmpty())
        text += u" (%1)"_s.arg(cost::CostText::difference(line.cost));
    QStringList sentences{text + u'.', line.irreversible,
                          line.isPlanned ? QString() : tr("Not planned yet.")};
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

} // namespace csis::desk
