// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/userlist.h"
#include "widgets/operations/editsheet.h"

#include <QCoreApplication>

namespace csis::shell {

class Workspace;

/// The sheet that adds everyone in a pasted list or a CSV file, as one edit.
class UserListSheet
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::UserListSheet)

public:
    static void open(Workspace *workspace);

private:
    /// What the sheet holds at one moment.
    struct Input
    {
        rules::VerdictPtr verdict;
        QString text;
        people::ColumnChoices columns;
        QString restored; ///< names, as they were typed
        QString file;
        QString group;
        rules::PublishedKeys published;

        people::UserList list() const;
    };

    static EditSheet::Outcome outcomeOf(const Input &input);
    static void addProblems(EditSheet::Outcome &outcome, QStringList problems);
};

} // namespace csis::shell
