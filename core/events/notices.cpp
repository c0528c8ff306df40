// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/events/notices.h"
#include "core/base/placeholders.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::events {
namespace {

struct NoticeRow
{
    Notice kind;
    const char *id;
    Note::Meaning meaning;
    bool isResult = false;
};

// A note means nothing for the result if something else decides the same matter later: a plan, the gate, or
// the comparison of the pending changes after the apply.
constexpr auto noticeRows = [] {
    using enum Notice;
    using enum Note::Meaning;
    return std::to_array<NoticeRow>({
        {.kind = ModulesCopied, .id = "modules.copied", .meaning = Nothing},
        {.kind = ProviderUntested, .id = "provider.untested", .meaning = Nothing},
        {.kind = OldSandboxRecords, .id = "sandbox.old-records", .meaning = Nothing},
        {.kind = OverBudget, .id = "cost.over-budget", .meaning = Nothing},
        {.kind = OldImage, .id = "image.old", .meaning = Nothing},
        {.kind = Validation, .id = "validation.warning", .meaning = Nothing},
        {.kind = WouldBlock, .id = "run.would-block", .meaning = Nothing},
        {.kind = AccountUnconfirmed, .id = "account.unconfirmed", .meaning = Nothing},
        {.kind = AccountUnchecked, .id = "account.unchecked", .meaning = NotChecked},
        {.kind = AccountDoubtful, .id = "account.doubtful", .meaning = NotChecked},
        {.kind = AccountOutdated, .id = "account.outdated", .meaning = NotDone},
        {.kind = AccountIdAdded, .id = "account.id-added", .meaning = Nothing, .isResult = true},
        {.kind = LimitsUnchecked, .id = "account.limits-unchecked", .meaning = Nothing},
        {.kind = RoleUnchecked, .id = "role.unchecked", .meaning = NotChecked},
        {.kind = RoleMissing, .id = "role.missing", .meaning = NotDone},
        {.kind = BackendUnread, .id = "backend.unread", .meaning = Nothing},
        {.kind = MetaStateUpdated, .id = "meta-state.updated", .meaning = Nothing},
        {.kind = NotRecorded, .id = "meta-state.not-recorded", .meaning = NotDone, .isResult = true},
        {.kind = Uncommitted, .id = "configuration.uncommitted", .meaning = Nothing, .isResult = true},
        {.kind = HistoryUnread, .id = "history.unread", .meaning = Nothing},
        {.kind = NoLease, .id = "lease.none", .meaning = Nothing},
        {.kind = LeftoverTaken, .id = "leftover.taken", .meaning = Nothing},
        {.kind = LeftoverIgnored, .id = "leftover.ignored", .meaning = Nothing},
        {.kind = LeftoversUnchecked, .id = "leftover.unchecked", .meaning = Nothing},
        {.kind = Removal, .id = "removal.announced", .meaning = Nothing},
        {.kind = AlreadyGone, .id = "removal.already-gone", .meaning = Nothing},
        {.kind = InstanceRetained, .id = "removal.retained", .meaning = Nothing},
        {.kind = RestoredFromSnapshot, .id = "storage.restored", .meaning = Nothing},
        {.kind = BackupsFailing, .id = "backup.failing", .meaning = Nothing},
        {.kind = BackupsExpireEarlier, .id = "backup.expires-earlier", .meaning = Nothing},
        {.kind = ForeignTags, .id = "tags.foreign", .meaning = Nothing},
        {.kind = RootTagsLost, .id = "tags.lost", .meaning = NotDone},
        {.kind = AddressChanges, .id = "address.changes", .meaning = Nothing},
        {.kind = UnencryptedRoot, .id = "instance.unencrypted", .meaning = Nothing},
        {.kind = HeldBack, .id = "root.held-back", .meaning = NotDone, .isResult = true},
        {.kind = PendingInside, .id = "instance.pending", .meaning = Nothing},
        {.kind = InstanceUnread, .id = "instance.unread", .meaning = NotChecked},
        {.kind = SettingsUnknown, .id = "settings.unknown", .meaning = NotChecked},
        {.kind = ProtectionNotSet, .id = "instance.protection-not-set", .meaning = NotDone, .isResult = true},
        {.kind = LeftStopped, .id = "instance.left-stopped", .meaning = NotDone, .isResult = true},
        {.kind = Unrecorded, .id = "resource.unrecorded", .meaning = Nothing},
        {.kind = WillRevoke, .id = "access.will-revoke", .meaning = Nothing},
        {.kind = Revoked, .id = "access.revoked", .meaning = Nothing, .isResult = true},
        {.kind = RevocationDeferred, .id = "access.deferred", .meaning = Nothing, .isResult = true},
        {.kind = OktaChanged, .id = "okta.changed", .meaning = Nothing},
        {.kind = OktaSimulated, .id = "okta.simulated", .meaning = Nothing},
        {.kind = OktaUnchecked, .id = "okta.unchecked", .meaning = NotChecked},
        {.kind = OktaNotDone, .id = "okta.not-done", .meaning = NotDone},
        {.kind = Builds, .id = "image.builds", .meaning = Nothing},
        {.kind = BakeLeftovers, .id = "image.leftovers", .meaning = NotDone},
        {.kind = Estate, .id = "stateless.note", .meaning = Nothing},
        {.kind = Preparation, .id = "bootstrap.note", .meaning = Nothing},
    });
}();
static_assert(noticeRows.size() == std::size_t(Notice::Preparation) + 1);
static_assert(std::ranges::is_sorted(noticeRows, {}, &NoticeRow::kind));

} // namespace

Note makeNote(Notice kind, const QString &text, const NoticeFacts &facts)
{
    const NoticeRow &row = noticeRows.at(std::size_t(kind));
    Note note{{QLatin1StringView(row.id), text, facts.advice, facts.arguments}};
    note.isResult = row.isResult;
    note.meaning = row.meaning;
    note.item = facts.item;
    return note;
}

Note makeWarning(Notice kind, const QString &text, const NoticeFacts &facts)
{
    return makeNote(
        kind,
        byReader(QCoreApplication::translate("csis::events::Notice", "warning: %1").arg(QString())) + text,
        facts);
}

QList<Notice> allNotices()
{
    QList<Notice> kinds;
    for (const NoticeRow &row : noticeRows)
        kinds.append(row.kind);
    return kinds;
}

bool isOfKind(const Note &note, Notice kind)
{
    return note.id == QLatin1StringView(noticeRows.at(std::size_t(kind)).id);
}

Note::Meaning meaningOf(const QList<Note> &notes)
{
    return notes.isEmpty() ? Note::Meaning::Nothing
                           : std::ranges::max_element(notes, {}, &Note::meaning)->meaning;
}

} // namespace csis::events
