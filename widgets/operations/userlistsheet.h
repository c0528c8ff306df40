// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/verdict.h"
#include "widgets/operations/editsheet.h"
#include "widgets/operations/importmodel.h"

namespace csis::shell {

class ColumnSelector;
class ImportTable;
class KeyLookup;
class Workspace;

/// The sheet that imports a pasted list or a CSV file, as one edit. Its EditSheet owns it.
class UserListSheet : public QObject
{
    Q_OBJECT

public:
    static void open(Workspace *workspace);

private:
    /// What the sheet holds at one moment.
    struct Input
    {
        rules::VerdictPtr verdict;
        QString text;
        people::ColumnChoices columns;
        ImportTicks ticks;
        Result<QDate> lastDay;
        QString group;
        rules::PublishedKeys published;

        people::ImportRequest request() const;
        people::ImportTarget target() const;
    };

    UserListSheet(Workspace *workspace, EditSheet *sheet);

    Input input() const;
    void chooseFile();
    void readList();
    void showImport(const people::UserImport &import);
    static EditSheet::Outcome outcomeOf(const Input &input);
    static QString buttonText(const people::UserImport &import);

    Workspace *m_workspace;
    EditSheet *m_sheet;
    QPlainTextEdit *m_list;
    ColumnSelector *m_columns;
    ImportTable *m_table;
    KeyLookup *m_lookup;
    QLineEdit *m_lastDay = nullptr;
    QComboBox *m_group = nullptr; ///< null for a project in one file
    QPushButton *m_retry = nullptr;
    QList<rules::KeyAccount> m_failedAccounts;
};

} // namespace csis::shell
