// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"

namespace csis::events {

/// Every kind of note. Its row in notices.cpp gives its ID and what it means for the result of the run.
enum class Notice {
    ModulesCopied,
    ProviderUntested,
    OldSandboxRecords,
    OverBudget,
    OldImage,
    Validation,
    WouldBlock,
    AccountUnconfirmed,
    AccountUnchecked,
    AccountDoubtful,
    AccountOutdated,
    AccountIdAdded,
    LimitsUnchecked,
    RoleUnchecked,
    RoleMissing,
    BackendUnread,
    MetaStateUpdated,
    NotRecorded,
    Uncommitted,
    HistoryUnread,
    NoLease,
    LeftoverTaken,
    LeftoverIgnored,
    LeftoversUnchecked,
    Removal,
    AlreadyGone,
    InstanceRetained,
    RestoredFromSnapshot,
    BackupsFailing,
    BackupsExpireEarlier,
    ForeignTags,
    RootTagsLost,
    AddressChanges,
    UnencryptedRoot,
    HeldBack,
    PendingInside,
    InstanceUnread,
    SettingsUnknown,
    ProtectionNotSet,
    LeftStopped,
    Unrecorded,
    WillRevoke,
    Revoked,
    RevocationDeferred,
    OktaChanged,
    OktaSimulated,
    OktaUnchecked,
    OktaNotDone,
    Builds,
    BakeLeftovers,
    Estate,
    Preparation,
};

/// What a note is about.
struct NoticeFacts
{
    model::ItemRef item = {};
    QMap<QString, QString> arguments = {};
    Advice advice = {};
};

Note makeNote(Notice kind, const QString &text, const NoticeFacts &facts = {});
/// The same with "warning:" before the printed text.
Note makeWarning(Notice kind, const QString &text, const NoticeFacts &facts = {});
QList<Notice> allNotices();
bool isOfKind(const Note &note, Notice kind);

/// The most serious meaning among the notes.
Note::Meaning meaningOf(const QList<Note> &notes);

} // namespace csis::events
