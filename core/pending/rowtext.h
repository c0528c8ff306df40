// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/forecast.h"

#include <QCoreApplication>

namespace csis::model {
struct Schedule;
}

namespace csis::pending {

/// What the user does to an item, from the most to the least serious.
enum class Verb {
    Delete,
    Replace,
    RollBack,
    Move,
    Archive,
    StopManaging,
    Rename,
    Grow,
    Update,
    Restore,
    Create,
    Import,
    Prepare,
    LaunchAndRemove, ///< an ephemeral instance, which is verified in between
    VerifyAndRemove  ///< one that an earlier run has left running
};

/// One change of an item, with its consequence.
struct ChangeLine
{
    enum class Weight { Routine, Irreversible, Loss };

    QString text;
    Weight weight = Weight::Routine;

    QString key = {};           ///< the setting that it is about, if there is one
    bool isAboutAccess = false; ///< the sentences on access say the same

    bool operator==(const ChangeLine &other) const { return text == other.text && weight == other.weight; }
};

/// The words of an item's row, which are the same in Studio's views, on a terminal and in the export.
class RowText
{
    Q_DECLARE_TR_FUNCTIONS(csis::pending::RowText)

public:
    static Verb verbOf(const events::PendingItem &item);
    static QString word(Verb verb);
    /// As in "Roll back data".
    static QString task(Verb verb, const QString &names);
    /// `mountedOn` has the instances that use a storage, as far as they are known.
    static QList<ChangeLine> lines(const events::PendingItem &item, const QStringList &mountedOn = {});
    /// As in "Mon–Fri, 08:00–19:00 (Europe/Berlin)".
    static QString schedule(const model::Schedule &schedule);
    static ChangeLine line(const SettingChange &change);
    static QString closesPort(const QString &port);
    static QStringList texts(const events::PendingItem &item);
    /// Why an apply does not do all of it, and what helps. Empty if an apply does.
    static Advice advice(const events::PendingItem &item);
    /// The whole row as plain text: its heading, and then its lines and its advice.
    static QString describe(const events::PendingItem &item, const QString &separator = QStringLiteral("\n"));

private:
    static QList<ChangeLine> fate(const events::PendingItem &item, const QStringList &mountedOn);
    static QString wholeSchedule(const events::PendingItem &item);
};

} // namespace csis::pending
