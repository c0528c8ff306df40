// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"

#include <QCoreApplication>

namespace csis::pending {

/// The words for pending changes, as `validate`, `status` and pipes print them. RowText builds on these.
class ChangeText
{
    Q_DECLARE_TR_FUNCTIONS(csis::pending::ChangeText)

public:
    /// As in "Instance web".
    static QString name(const model::ItemRef &item);
    /// As in "admin of member".
    static QString key(const SettingChange &change);
    /// As in "machine_type: t3.micro → t3.large, which restarts it if it runs".
    static QString setting(const SettingChange &change);
    /// The settings, and then the work that they cause.
    static QStringList phrases(const events::PendingItem &item);
    /// Follows the sentence on the snapshot of an instance that is replaced.
    static QString offDuringSnapshot();
    /// The main settings of a new item.
    static QStringList creationPhrases(const events::PendingItem &item);
    /// Why an apply does not do all of it, and the next step, in sentences. Empty if an apply does.
    static QString advice(const events::PendingItem &item);
    /// The part of it that is about a stopped instance.
    static Advice waiting(const events::PendingItem &item);
    /// The same without the next step.
    static QString whyWaiting(const events::PendingItem &item);
    /// All of that in sentences.
    static QString describe(const events::PendingItem &item);
    /// A sentence on the items that cannot be compared fully.
    static QString unknown(const QStringList &names);
    /// The conclusion of an apply, and then a line for each item that is left and each note that limits it.
    /// The `blocked` items get no advice, because their block has it.
    static QStringList conclusion(const events::Remaining &remaining, const QList<events::Note> &notes,
                                  const QList<model::ItemRef> &blocked = {});
    /// The first few of many.
    static QString names(const QStringList &all);
    /// The same within a sentence, as in "a, b and c".
    static QString list(const QStringList &all);
    /// A value of `ssh_from`. It names every range, however many there are.
    static QString ranges(const QString &value);
};

/// The most serious consequence of an item's changes.
Consequence consequenceOf(const events::PendingItem &item);
/// Whether an apply would carry out at least a part of them.
bool isApplicable(const events::PendingItem &item);

} // namespace csis::pending
