// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/pending/runhistory.h"

namespace csis::pending {

/// The words of the history, which are the same on screen and in the export.
class HistoryText
{
    Q_DECLARE_TR_FUNCTIONS(csis::pending::HistoryText)

public:
    /// In the order of columns() and cells().
    enum class Column { When, Who, Result, Root, Changes, Commit, Configuration, Allowed, Run };

    static QString result(RunResult result);
    /// As in "Update web (machine_type)".
    static QString change(const AppliedChange &change);
    static QString who(const HistoryEntry &entry);
    static QStringList columns();
    /// The time is in ISO 8601 and UTC. A cell with several entries has a line for each.
    static QStringList cells(const HistoryEntry &entry);
    /// A heading, and a row for each entry.
    static QByteArray csv(const QList<HistoryEntry> &entries);
};

} // namespace csis::pending
