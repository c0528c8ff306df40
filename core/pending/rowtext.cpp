// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/rowtext.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/aws/scheduleactions.h"
#include "core/base/remedies.h"
#include "core/cost/costtext.h"
#include "core/model/internalports.h"
#include "core/model/schedule.h"
#include "core/model/sshranges.h"
#include "core/pending/accounttext.h"
#include "core/pending/changetext.h"

#include <QDateTime>
#include <QLocale>

#include <array>

using namespace Qt::StringLiterals;

namespace csis::pending {
namespace {

bool growsVolume(const SettingChange &change)
{
    return (change.key == "size"_L1 || change.key == "root_volume_size"_L1) && change.obstacle.isEmpty() &&
           change.after.toInt() >= change.before.toInt();
}

// As in "Mon–Fri".
QString daysInWords(const QStringList &days)
{
    const QStringList week = model::weekdays();
    QStringList names;
    for (const QString &day : days)
        names.append(QLocale().dayName(int(week.indexOf(day)) + 1, QLocale::ShortFormat));
    const bool isRange = days.size() > 2 && week.mid(week.indexOf(days.first()), days.size()) == days;
    return isRange ? QString(names.first() + u'–' + names.last()) : names.join(u", "_s);
}

ChangeLine sshLine(const SettingChange &change, const QString &text)
{
    if (change.after == unsetValue)
        return {RowText::tr("%1, which closes SSH to the internet and gives up its fixed address for good")
                    .arg(text),
                ChangeLine::Weight::Irreversible};
    const QString who = model::admitsEveryone(entriesOfListValue(change.after))
                            ? ChangeText::ranges(change.after)
                            : RowText::tr("those addresses");
    return {(change.before == unsetValue ? RowText::tr("%1, which opens SSH to %2 at a new fixed address")
                                         : RowText::tr("%1, which opens SSH to %2"))
                .arg(text, who)};
}

QString snapshotInWords(const SettingChange &snapshot)
{
    const QDateTime taken = QDateTime::fromString(snapshot.label, Qt::ISODate).toLocalTime();
    return taken.isValid() ? u"%1 (%2)"_s.arg(QLocale().toString(taken, u"d MMM yyyy, HH:mm"), snapshot.after)
                           : snapshot.after;
}

} // namespace

Verb RowText::verbOf(const events::PendingItem &item)
{
    using enum events::PendingItem::Action;
    if (item.kind == aws::accountsKind)
        return item.action == Create ? Verb::Prepare : Verb::Update;
    if (item.isEphemeral && !item.isDeleted())
        return item.action == Create ? Verb::LaunchAndRemove : Verb::VerifyAndRemove;
    if (item.action == Destroy)
        return Verb::Delete;
    if (item.action == Forget)
        return Verb::StopManaging;
    if (item.action == Create)
        return item.setting(u"snapshot_id") ? Verb::Restore : Verb::Create;
    if (item.action == Replace) {
        if (const SettingChange *zone = item.setting(u"availability_zone"); zone && zone->obstacle.isEmpty())
            return Verb::Move;
        return item.setting(u"snapshot_id") ? Verb::RollBack : Verb::Replace;
    }
    if (const SettingChange *state = item.setting(u"state"))
        return state->after == "archived"_L1 ? Verb::Archive : Verb::Restore;
    if (!item.formerName.isEmpty())
        return Verb::Rename;
    return std::ranges::any_of(item.settings, growsVolume) ? Verb::Grow : Verb::Update;
}

QString RowText::word(Verb verb)
{
    const std::array words{tr("Delete"),        tr("Replace"),
                           tr("Roll back"),     tr("Move"),
                           tr("Archive"),       tr("Stop managing"),
                           tr("Rename"),        tr("Grow"),
                           tr("Update"),        tr("Restore"),
                           tr("Create"),        tr("Import"),
                           tr("Prepare"),       tr("Launch, verify, remove"),
                           tr("Verify, remove")};
    return words.at(std::size_t(verb));
}

QString RowText::task(Verb verb, const QString &names)
{
    return tr("%1 %2", "a verb and its objects").arg(word(verb), names);
}

QString RowText::closesPort(const QString &port)
{
    return tr("closes port %1 where the project does not open it").arg(port);
}

ChangeLine RowText::line(const SettingChange &change)
{
    if (change.key == events::openedPortKey)
        return {closesPort(change.before)};
    const QString text = ChangeText::setting(change);
    if (growsVolume(change))
        return {tr("%1. The volume cannot shrink again.").arg(text), ChangeLine::Weight::Irreversible};
    if (!change.obstacle.isEmpty())
        return {text};
    if (change.key == model::internalPortsKey && change.consequence == Consequence::Access)
        return {tr("%1, which gives the project's other instances wider access to it").arg(text)};
    if (change.key == model::sshFromKey)
        return sshLine(change, text);
    if (change.key == "docker"_L1)
        return {
            (change.after == flagValue(true)
                 ? tr("%1, which gives every user root access, and lets containers use the instance's role")
                 : tr("%1, which ends the sessions of users without sudo"))
                .arg(text)};
    return {text, change.consequence == Consequence::Deletion ? ChangeLine::Weight::Irreversible
                                                              : ChangeLine::Weight::Routine};
}

QString RowText::schedule(const model::Schedule &schedule)
{
    QStringList phrases;
    for (const auto &[start, stop, days] : schedule.allPeriods()) {
        QStringList parts{daysInWords(days), start.isEmpty()  ? tr("stops at %1").arg(stop)
                                             : stop.isEmpty() ? tr("starts at %1").arg(start)
                                                              : u"%1–%2"_s.arg(start, stop)};
        parts.removeAll(QString());
        phrases.append(parts.join(u", "_s));
    }
    const QString text = phrases.join(u"; "_s);
    phrases = {schedule.timeZone.isEmpty() ? text : u"%1 (%2)"_s.arg(text, schedule.timeZone)};
    if (!schedule.firstDay.isEmpty())
        phrases.append(tr("from %1").arg(schedule.firstDay));
    if (!schedule.lastDay.isEmpty())
        phrases.append(tr("until %1").arg(schedule.lastDay));
    if (!schedule.daysOff.isEmpty())
        phrases.append(tr("except %1").arg(ChangeText::names(schedule.daysOff)));
    return phrases.join(u", "_s);
}

// Empty unless a schedule is added or removed as a whole.
QString RowText::wholeSchedule(const events::PendingItem &item)
{
    const SettingChange *zone = item.setting(u"schedule.time_zone");
    if (!zone || (zone->before != unsetValue && zone->after != unsetValue))
        return {};
    const bool isAdded = zone->before == unsetValue;
    const auto value = [&](const QString &key) {
        const SettingChange *change = item.setting(u"schedule."_s.append(key));
        return !change ? QString() : isAdded ? change->after : change->before;
    };
    const QString words = schedule(aws::recordedSchedule(value));
    return ChangeText::setting({u"schedule"_s, isAdded ? unsetValue : words, isAdded ? words : unsetValue});
}

QList<ChangeLine> RowText::fate(const events::PendingItem &item, const QStringList &mountedOn)
{
    using enum ChangeLine::Weight;
    const Verb verb = verbOf(item);
    if (verb == Verb::StopManaging)
        return {{tr("It stays in AWS, and is still billed.")}};
    if (verb == Verb::LaunchAndRemove)
        return {{tr("It is ephemeral, so it is billed only for the minutes that it runs.")}};
    if (verb == Verb::VerifyAndRemove)
        return {
            {tr("It is ephemeral, but an earlier run did not remove it. It is billed until it is removed.")}};
    if (!item.isDeleted())
        return {};
    if (verb == Verb::Delete && !item.obstacle.isEmpty())
        return {{tr("It is deployed, but no longer declared.")}};
    if (item.kind == aws::instancesKind) {
        const ChangeLine root =
            item.keepsSnapshot ? ChangeLine{tr("Its root volume is deleted after a snapshot."), Irreversible}
                               : ChangeLine{tr("The files on its root volume are lost."), Loss};
        if (verb == Verb::Delete)
            return {root};
        QList<ChangeLine> lines{{tr("It is terminated before the new one is launched, which will be running. "
                                    "Its storages are kept.")},
                                root};
        if (item.keepsSnapshot)
            lines.append({ChangeText::offDuringSnapshot()});
        if (item.changesHostKey)
            lines.append({tr("It keeps its fixed address but gets a new host key, so its users need the SSH "
                             "instructions again.")});
        return lines;
    }
    if (verb == Verb::Move)
        return {{tr("Its data moves with it.")}};
    if (verb == Verb::RollBack)
        return {{tr("Its data goes back to %1.").arg(snapshotInWords(*item.setting(u"snapshot_id"))),
                 Irreversible},
                {tr("A new snapshot keeps the current data.")},
                {tr("It is unavailable until that is complete, which can take hours.")},
                {mountedOn.isEmpty()
                     ? tr("This ends any programs that use it.")
                     : tr("This ends the programs that use it on %1.").arg(ChangeText::names(mountedOn))}};
    return {item.keepsSnapshot ? ChangeLine{tr("Its volume is deleted after a snapshot."), Irreversible}
                               : ChangeLine{tr("Its data is lost."), Loss}};
}

QList<ChangeLine> RowText::lines(const events::PendingItem &item, const QStringList &mountedOn)
{
    using enum events::PendingItem::Action;
    QList<ChangeLine> all;
    if (item.kind == aws::accountsKind) {
        for (const SettingChange &change : item.settings)
            all.append({AccountText::change(change)});
        return all;
    }
    if (item.action == Create)
        return item.isUnfinished
                   ? QList<ChangeLine>{{tr("It exists and is billed, but its launch did not finish.")}}
                   : fate(item, mountedOn);
    static const QStringList accessKeys{u"users"_s, u"admin"_s, u"is_enabled"_s, u"managed"_s, u"name"_s};
    const QString schedule = wholeSchedule(item);
    if (!schedule.isEmpty())
        all.append({.text = schedule, .key = u"schedule"_s});
    for (const SettingChange &change : item.settings) {
        const bool isSaid = (!schedule.isEmpty() && change.key.startsWith("schedule."_L1)) ||
                            (item.action == Replace && change.key == "snapshot_id"_L1);
        if (isSaid)
            continue;
        ChangeLine &added = all.emplace_back(line(change));
        added.key = change.key;
        added.isAboutAccess = change.obstacle.isEmpty() && !item.access.isEmpty() &&
                              (change.isInside ? accessKeys.contains(change.key) : change.key == "admins"_L1);
    }
    if (!item.detached.isEmpty() && item.action == Update)
        all.append({ChangeText::tr("unmounts %1, which ends the programs that use it")
                        .arg(ChangeText::names(item.detached))});
    for (const QString &work : item.updates) {
        if (!item.restated.contains(work))
            all.append({work});
    }
    all += fate(item, mountedOn);
    if (item.snapshotMonthly > 0)
        all.append({tr("The snapshot keeps its data, and costs up to %1 a month.")
                        .arg(cost::CostText::money(item.snapshotMonthly))});
    return all;
}

QStringList RowText::texts(const events::PendingItem &item)
{
    QStringList all;
    for (const ChangeLine &one : lines(item))
        all.append(withoutCodeMarks(one.text));
    return all;
}

Advice RowText::advice(const events::PendingItem &item)
{
    QStringList sentences;
    QList<Remedy> remedies;
    const auto add = [&](const QString &message, const Advice &one) {
        if (message.isEmpty())
            return;
        sentences.append(one.sentenceOr(message));
        for (const Remedy &remedy : one.remedies) {
            if (!remedies.contains(remedy))
                remedies.append(remedy);
        }
    };
    add(item.obstacle, item.advice);
    for (const SettingChange &change : item.settings)
        add(change.obstacle, change.advice);
    const Advice waiting = ChangeText::waiting(item);
    add(waiting.sentence, waiting);
    sentences.removeDuplicates();
    return {sentences.join(u' '), remedies};
}

QString RowText::describe(const events::PendingItem &item, const QString &separator)
{
    QString heading = u"%1: %2"_s.arg(ChangeText::name(item.ref()),
                                      isApplicable(item) ? word(verbOf(item)) : tr("Not in effect"));
    if (item.action == events::PendingItem::Action::Create && !ChangeText::creationPhrases(item).isEmpty())
        heading += u" – "_s + ChangeText::creationPhrases(item).join(u", "_s);
    QStringList parts = QStringList{heading} << texts(item) << withoutCodeMarks(advice(item).sentence);
    parts.removeAll(QString());
    return parts.join(separator);
}

} // namespace csis::pending
