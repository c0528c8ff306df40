// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/events/notices.h"

#include <QCoreApplication>
#include <QRegularExpression>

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
    const char *sentence = nullptr; ///< for Studio, if the printed text is written for a terminal
};

// A note means nothing for the result if something else decides the same matter later: a plan, the gate, or
// the comparison of the pending changes after the apply.
constexpr auto noticeRows = [] {
    using enum Notice;
    using enum Note::Meaning;
    return std::to_array<NoticeRow>({
        {.kind = ModulesCopied, .id = "modules.copied", .meaning = Nothing},
        {.kind = ProviderUntested, .id = "provider.untested", .meaning = Nothing},
        {.kind = OldSandboxRecords,
         .id = "sandbox.old-records",
         .meaning = Nothing,
         .sentence =
             QT_TRANSLATE_NOOP("csis::events::Notice",
                               "The meta-state has records that sandbox runs of an older version wrote.")},
        {.kind = OverBudget, .id = "cost.over-budget", .meaning = Nothing},
        {.kind = Validation, .id = "validation.warning", .meaning = Nothing},
        {.kind = WouldBlock, .id = "run.would-block", .meaning = Nothing},
        {.kind = AccountUnconfirmed,
         .id = "account.unconfirmed",
         .meaning = Nothing,
         .sentence =
             QT_TRANSLATE_NOOP("csis::events::Notice", "The AWS account could not be confirmed: {cause}")},
        {.kind = AccountUnchecked, .id = "account.unchecked", .meaning = NotChecked},
        {.kind = AccountDoubtful, .id = "account.doubtful", .meaning = NotChecked},
        {.kind = AccountOutdated, .id = "account.outdated", .meaning = NotDone},
        {.kind = AccountIdAdded, .id = "account.id-added", .meaning = Nothing, .isResult = true},
        {.kind = LimitsUnchecked, .id = "account.limits-unchecked", .meaning = Nothing},
        {.kind = RoleUnchecked, .id = "role.unchecked", .meaning = NotChecked},
        {.kind = RoleMissing,
         .id = "role.missing",
         .meaning = NotDone,
         .sentence =
             QT_TRANSLATE_NOOP("csis::events::Notice",
                               "Backups or schedules do not work, because the role {role} does not exist.")},
        {.kind = BackendUnread, .id = "backend.unread", .meaning = Nothing},
        {.kind = MetaStateUpdated, .id = "meta-state.updated", .meaning = Nothing},
        {.kind = NotRecorded, .id = "meta-state.not-recorded", .meaning = NotDone, .isResult = true},
        {.kind = Uncommitted,
         .id = "configuration.uncommitted",
         .meaning = Nothing,
         .isResult = true,
         .sentence = QT_TRANSLATE_NOOP(
             "csis::events::Notice",
             "Your edits are not committed yet. Share them, or your colleagues will lack them.")},
        {.kind = HistoryUnread,
         .id = "history.unread",
         .meaning = Nothing,
         .sentence = QT_TRANSLATE_NOOP("csis::events::Notice",
                                       "This is a shallow clone, and its history could not be fetched. Check "
                                       "the connection to the shared repository, and try again.")},
        {.kind = NoLease,
         .id = "lease.none",
         .meaning = Nothing,
         .sentence = QT_TRANSLATE_NOOP("csis::events::Notice",
                                       "Nothing keeps other runs out while this one works, so the plan is "
                                       "checked again before each step. Cause: {cause}")},
        {.kind = LeftoverTaken, .id = "leftover.taken", .meaning = Nothing},
        {.kind = LeftoverIgnored, .id = "leftover.ignored", .meaning = Nothing},
        {.kind = LeftoversUnchecked,
         .id = "leftover.unchecked",
         .meaning = Nothing,
         .sentence = QT_TRANSLATE_NOOP(
             "csis::events::Notice",
             "It was not checked whether an interrupted apply has left resources behind: {cause}")},
        {.kind = Removal, .id = "removal.announced", .meaning = Nothing},
        {.kind = AlreadyGone, .id = "removal.already-gone", .meaning = Nothing},
        {.kind = InstanceRetained,
         .id = "removal.retained",
         .meaning = Nothing,
         .sentence =
             QT_TRANSLATE_NOOP("csis::events::Notice",
                               "Instance {item} is no longer managed, so it stays, with its storages and the "
                               "account's roles. To include it, first bring it back and apply.")},
        {.kind = RestoredFromSnapshot, .id = "storage.restored", .meaning = Nothing},
        {.kind = BackupsFailing,
         .id = "backup.failing",
         .meaning = Nothing,
         .sentence = QT_TRANSLATE_NOOP(
             "csis::events::Notice",
             "The backup policy of storage {item} is in error, so it takes and deletes no snapshots. The "
             "Overview "
             "shows the cause. Snapshots that came due meanwhile stay until you delete them.")},
        {.kind = BackupsExpireEarlier,
         .id = "backup.expires-earlier",
         .meaning = Nothing,
         .sentence = QT_TRANSLATE_NOOP("csis::events::Notice",
                                       "The higher `keep_days` of storage {item} applies only to new "
                                       "snapshots. To keep an existing one, restore it as a new storage.")},
        {.kind = ForeignTags, .id = "tags.foreign", .meaning = Nothing},
        {.kind = RootTagsLost, .id = "tags.lost", .meaning = NotDone},

        {.kind = UnencryptedRoot,
         .id = "instance.unencrypted",
         .meaning = Nothing,
         .sentence =
             QT_TRANSLATE_NOOP("csis::events::Notice",
                               "These instances have an unencrypted root volume: {instances}. Replacing an "
                               "instance gives it an encrypted one, and the files on the old one are lost.")},
        {.kind = PendingInside, .id = "instance.pending", .meaning = Nothing},
        {.kind = InstanceUnread, .id = "instance.unread", .meaning = NotChecked},
        {.kind = SettingsUnknown, .id = "settings.unknown", .meaning = NotChecked},
        {.kind = ProtectionNotSet, .id = "instance.protection-not-set", .meaning = NotDone, .isResult = true},
        {.kind = LeftStopped,
         .id = "instance.left-stopped",
         .meaning = NotDone,
         .isResult = true,
         .sentence = QT_TRANSLATE_NOOP("csis::events::Notice",
                                       "The failed change has left instance {item} stopped.")},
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

// One pass, so that braces in a value stay text.
QString withFacts(const QString &form, const NoticeFacts &facts)
{
    static const QRegularExpression placeholder(uR"(\{(\w+)\})"_s);
    QString text;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &match : placeholder.globalMatch(form)) {
        text += form.sliced(done, match.capturedStart() - done);
        text += match.captured(1) == "item"_L1 ? facts.item.name : facts.arguments.value(match.captured(1));
        done = match.capturedEnd();
    }
    return text + form.sliced(done);
}

} // namespace

Note makeNote(Notice kind, const QString &text, const NoticeFacts &facts)
{
    const NoticeRow &row = noticeRows.at(std::size_t(kind));
    Note note{{QLatin1StringView(row.id), text, facts.advice, facts.arguments}};
    note.isResult = row.isResult;
    note.meaning = row.meaning;
    note.item = facts.item;
    if (row.sentence && note.advice.sentence.isEmpty())
        note.advice.sentence =
            withFacts(QCoreApplication::translate("csis::events::Notice", row.sentence), facts);
    return note;
}

Note makeWarning(Notice kind, const QString &text, const NoticeFacts &facts)
{
    Note note =
        makeNote(kind, QCoreApplication::translate("csis::events::Notice", "warning: %1").arg(text), facts);
    note.advice.sentence = note.advice.sentenceOr(text);
    return note;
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
