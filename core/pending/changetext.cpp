// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/changetext.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/events/notices.h"
#include "core/model/internalports.h"
#include "core/model/sshranges.h"
#include "core/pending/accounttext.h"

using namespace Qt::StringLiterals;

namespace csis::pending {
namespace {

using events::PendingItem;

constexpr qsizetype mostNames = 8;

QString joinedSentences(QStringList sentences)
{
    sentences.removeAll(QString());
    sentences.removeDuplicates();
    return sentences.join(u' ');
}

// What happens to the item as a whole, with %1 for its name. Empty for a plain update.
QString fateOf(const PendingItem &item)
{
    switch (item.action) {
    case PendingItem::Action::Create:
        if (item.kind == aws::accountsKind)
            return ChangeText::tr("%1 will get what it lacks.");
        if (item.isUnfinished)
            return ChangeText::tr(
                "%1 exists and is billed, but its launch did not finish. An apply launches it again.");
        return item.startsEmpty ? ChangeText::tr("%1 will be created, empty.")
                                : ChangeText::tr("%1 will be created.");
    case PendingItem::Action::Replace:
        if (item.kind == aws::storagesKind && item.setting(u"availability_zone"))
            return ChangeText::tr("%1 will move to another zone with its data.");
        if (item.kind == aws::storagesKind)
            return ChangeText::tr("%1 will be rolled back, after a snapshot of its current data.");
        return item.keepsSnapshot
                   ? ChangeText::tr("%1 will be replaced. Its root volume is deleted after a snapshot; its "
                                    "storages are kept.")
                   : ChangeText::tr("%1 will be replaced. Its root volume is lost; its storages are kept.");
    case PendingItem::Action::Destroy:
        if (!item.obstacle.isEmpty())
            return ChangeText::tr("%1 is deployed, but no longer declared.");
        return item.keepsSnapshot ? ChangeText::tr("%1 will be deleted after a snapshot.")
                                  : ChangeText::tr("%1 will be deleted, and no copy is made.");
    case PendingItem::Action::Forget:
        return ChangeText::tr("%1 stays in AWS, and will no longer be managed.");
    case PendingItem::Action::Update:
        break;
    }
    return {};
}

} // namespace

QString ChangeText::name(const model::ItemRef &item)
{
    if (item.kind == aws::accountsKind)
        return AccountText::title(item.name);
    return (item.kind == aws::storagesKind    ? tr("Storage %1")
            : item.kind == aws::instancesKind ? tr("Instance %1")
                                              : tr("User %1"))
        .arg(item.name);
}

QString ChangeText::names(const QStringList &all)
{
    return all.size() <= mostNames
               ? all.join(u", "_s)
               : tr("%1 and %2 more")
                     .arg(all.first(mostNames).join(u", "_s), QString::number(all.size() - mostNames));
}

QString ChangeText::list(const QStringList &all)
{
    return all.size() < 2 || all.size() > mostNames
               ? names(all)
               : tr("%1 and %2").arg(names(all.first(all.size() - 1)), all.last());
}

QString ChangeText::ranges(const QString &value)
{
    const QStringList all = entriesOfListValue(value);
    return model::admitsEveryone(all) ? tr("everyone on the internet") : all.join(u", "_s);
}

QString ChangeText::key(const SettingChange &change)
{
    return change.owner.isEmpty() ? change.key : tr("%1 of %2").arg(change.key, change.owner);
}

QString ChangeText::setting(const SettingChange &change)
{
    QString text = u"%1: %2 → %3"_s.arg(key(change), change.before, change.after);
    if (!change.obstacle.isEmpty())
        return tr("%1, which cannot be applied").arg(text);
    switch (change.consequence) {
    case Consequence::Restart:
        return tr("%1, which restarts it if it runs").arg(text);
    case Consequence::LostProtection:
        return tr("%1, which lowers its protection").arg(text);
    case Consequence::Deletion:
        if (change.after == "archived"_L1)
            return tr("%1, which deletes its volume after a snapshot").arg(text);
        return tr("%1, which deletes data").arg(text);
    default:
        return change.key == "name"_L1 ? tr("%1, with its data").arg(text) : text;
    }
}

QStringList ChangeText::phrases(const PendingItem &item)
{
    QStringList all;
    for (const SettingChange &change : item.settings)
        all.append(item.kind == aws::accountsKind ? AccountText::change(change) : setting(change));
    if (!item.detached.isEmpty() && item.action == PendingItem::Action::Update)
        all.append(tr("unmounts %1, which ends the programs that use it").arg(names(item.detached)));
    return all + item.updates;
}

QStringList ChangeText::creationPhrases(const PendingItem &item)
{
    QStringList phrases;
    if (item.kind == aws::accountsKind)
        return phrases;
    if (item.type == "efs"_L1)
        phrases.append(tr("shared folder"));
    else if (item.type == "s3"_L1)
        phrases.append(tr("bucket"));
    for (const SettingChange &setting : item.settings) {
        const QString &key = setting.key;
        const QString &after = setting.after;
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
        else if (key == "schedule"_L1)
            phrases.append(tr("schedule %1").arg(after));
        else if (key == "idle_stop"_L1)
            phrases.append(tr("stops when idle for %1").arg(after));
        else if (key == model::sshFromKey)
            phrases.append(tr("SSH open to %1 at a fixed address").arg(ranges(after)));
        else if (key == model::internalPortsKey)
            phrases.append(tr("open to the project's instances on %1").arg(names(entriesOfListValue(after))));
        else
            phrases.append(after);
    }
    if (item.startsEmpty)
        phrases.append(tr("empty"));
    if (!item.attached.isEmpty())
        phrases.append(tr("mounts %1").arg(names(item.attached)));
    return phrases;
}

Advice ChangeText::waiting(const PendingItem &item)
{
    const QString cause = whyWaiting(item);
    return cause.isEmpty()
               ? Advice()
               : Advice{cause + u' ' + tr("To finish, start it and apply."), {Remedies::start(item.name)}};
}

QString ChangeText::advice(const PendingItem &item)
{
    QStringList sentences{item.obstacle};
    for (const SettingChange &change : item.settings)
        sentences.append(change.obstacle);
    return joinedSentences(sentences << offering(waiting(item)));
}

QString ChangeText::whyWaiting(const PendingItem &item)
{
    if (item.power == PendingItem::Power::Stopped && item.action == PendingItem::Action::Update &&
        !item.detached.isEmpty() && !item.updatesAtBoot)
        return tr("%1 is stopped, and must run to unmount.").arg(item.name);
    if (!item.waitsForStart())
        return {};
    return joinedSentences(
        {(item.power == PendingItem::Power::Stopped ? tr("%1 is stopped.")
                                                    : tr("%1 was stopped at the last apply."))
             .arg(item.name),
         item.updatesAtBoot ? tr("It takes the applied accounts and mounts at its next start.")
                            : tr("Starting it changes nothing inside it.")});
}

QString ChangeText::describe(const PendingItem &item)
{
    const QString fate = fateOf(item);
    const QString details = item.action == PendingItem::Action::Create && item.kind != aws::accountsKind
                                ? QString()
                                : phrases(item).join(u"; "_s);
    if (fate.isEmpty())
        return joinedSentences(
            {details.isEmpty() ? name(item.ref()) + u':' : u"%1 – %2."_s.arg(name(item.ref()), details),
             advice(item)});
    return joinedSentences({fate.arg(name(item.ref())),
                            details.isEmpty() ? details : tr("Changes: %1.").arg(details), advice(item)});
}

QString ChangeText::unknown(const QStringList &names)
{
    return tr("Not every applied setting is known for %1. A plan compares them with AWS, and an apply "
              "records them.")
        .arg(ChangeText::names(names));
}

QStringList ChangeText::conclusion(const events::Remaining &remaining, const QList<events::Note> &notes,
                                   const QList<model::ItemRef> &blocked)
{
    using enum events::Note::Meaning;
    const events::Note::Meaning meaning = events::meaningOf(notes);
    if (remaining.isEmpty() && meaning == Nothing)
        return {tr("Everything is in effect.")};
    QStringList lines{remaining.items.isEmpty() && meaning != NotDone ? tr("Not everything was checked:")
                                                                      : tr("Not everything is in effect:")};
    for (const PendingItem &item : remaining.items)
        lines.append(blocked.contains(item.ref()) ? tr("%1 is blocked.").arg(name(item.ref()))
                                                  : describe(item));
    if (!remaining.unchecked.isEmpty())
        lines.append(unknown(remaining.unchecked));
    for (const events::Note &note : notes) {
        if (note.meaning != Nothing)
            lines.append(note.message);
    }
    lines.removeDuplicates();
    return lines;
}

Consequence consequenceOf(const PendingItem &item)
{
    if (item.action == PendingItem::Action::Destroy)
        return Consequence::Deletion;
    Consequence worst =
        item.action == PendingItem::Action::Replace ? Consequence::Replacement : Consequence::InPlace;
    for (const SettingChange &change : item.settings)
        worst = std::max(worst, change.consequence);
    return worst;
}

bool isApplicable(const PendingItem &item)
{
    const bool waits = item.waitsForStart();
    return item.obstacle.isEmpty() && (item.action != PendingItem::Action::Update || item.isEphemeral ||
                                       (!waits && !item.updates.isEmpty()) ||
                                       std::ranges::any_of(item.settings, [&](const SettingChange &one) {
                                           return one.obstacle.isEmpty() && !(waits && one.isInside);
                                       }));
}

QString ChangeText::offDuringSnapshot()
{
    return tr("It stays off until that is complete, which can take hours. `final_snapshot: false` avoids the "
              "wait.");
}

} // namespace csis::pending
