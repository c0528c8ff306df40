// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/userlistsheet.h"

#include "core/people/useraddition.h"
#include "core/rules/trialedit.h"
#include "widgets/operations/columnselector.h"
#include "widgets/operations/itemoperations.h"
#include "widgets/operations/keylookup.h"
#include "widgets/workspace/elsewhere.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::shell {

void UserListSheet::open(Workspace *workspace)
{
    if (!workspace->requireValidated([workspace] { open(workspace); }))
        return;
    const config::Configuration &project = *workspace->verdict()->loaded.configuration;
    EditSheet *sheet = makeEditSheet(workspace, tr("Add several users"),
                                     tr("Paste the cells of a spreadsheet, or one person on each line: a "
                                        "login name, and then an SSH public "
                                        "key, github:NAME or gitlab:NAME."));
    sheet->resize(760, 680);
    QPlainTextEdit *list = sheet->addText(tr("People"), tr("Paste the list, or open a file"));
    auto *columns = new ColumnSelector;
    sheet->addRow(tr("Columns"), columns);
    QObject::connect(columns, &ColumnSelector::changed, sheet, &EditSheet::refresh);
    QObject::connect(list, &QPlainTextEdit::textChanged, columns, [list, columns] {
        const QString text = list->toPlainText();
        workElsewhere(
            columns, [text] { return people::readUserList(text).columns; },
            [list, columns, text](const auto &found) {
                if (list->toPlainText() == text)
                    columns->setColumns(*found);
            });
    });
    QLineEdit *restored = sheet->addLine(
        tr("Bring back"), {},
        tr("A list skips the people who were removed, unless you enter their login names here."));
    restored->setPlaceholderText(tr("Login names of removed people, who get their files back"));
    const QComboBox *group = project.isSingleFile ? nullptr
                                                  : sheet->addChoice(tr("Group"), project.names(u"groups"_s),
                                                                     people::usualGroup(project));
    QObject::connect(sheet->addButton(tr("Open a CSV file…")), &QPushButton::clicked, sheet,
                     [workspace, sheet, list] {
                         workspace->chooseUserList(sheet, [sheet, list](const Result<QString> &text) {
                             if (text)
                                 list->setPlainText(*text);
                             else
                                 sheet->showRefusal(text.error().message);
                         });
                     });
    const auto *lookup = new KeyLookup(sheet, workspace);
    sheet->setMake([=]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = workspace->validated();
        if (!verdict)
            return {};
        return std::bind_front(outcomeOf,
                               Input{verdict, list->toPlainText(), columns->choices(), restored->text(),
                                     filesFor(verdict->loaded, workspace->files(), u"users"_s).value(0),
                                     group ? group->currentText() : QString(), lookup->published()});
    });
    sheet->open();
}

people::UserList UserListSheet::Input::list() const
{
    people::UserList read = people::readUserListAs(text, columns);
    read.restored = QString(restored).replace(u',', u' ').split(u' ', Qt::SkipEmptyParts);
    return read;
}

EditSheet::Outcome UserListSheet::outcomeOf(const Input &input)
{
    const rules::Verdict &verdict = *input.verdict;
    const people::UserList list = input.list();
    const people::UserAddition addition(*verdict.loaded.configuration, verdict.meta, list, input.published);
    const int count = int(addition.users().size() + addition.gainers().size());
    const QStringList notes = list.notes + addition.warnings() + addition.notes();
    constexpr qsizetype mostNotes = 6;
    EditSheet::Outcome made{
        .edits = QList<FileEdit>(),
        .undoText = tr("add %n user(s)", nullptr, count),
        .apply = count == 0 ? tr("Add") : tr("Add %n user(s)", nullptr, count),
        .notes = notes.mid(0, mostNotes),
        .text = [kept = input.verdict](const QString &file) { return kept->tree.files.value(file); },
        .fingerprints = addition.fingerprints()};
    if (const qsizetype more = notes.size() - mostNotes; more > 0)
        made.notes.append(tr("There are %n more note(s) like these.", nullptr, int(more)));
    addProblems(made, addition.problems() + addition.fetchProblems());
    if (addition.problems().isEmpty())
        KeyLookup::offer(made, addition.accounts(), input.published);
    if (!made.problems.isEmpty() || !made.missingKeys.isEmpty())
        return made;

    config::ProjectEdit edit(verdict.loaded, verdict.tree.files);
    addition.addTo(edit, input.file, input.group);
    made.edits = edit.edits();
    if (!made.edits || count == 0)
        return made;
    const rules::Verdict after = rules::validateEdited(verdict.tree, *made.edits);
    addProblems(made, addition.explain(config::newErrors(rules::validateEdited(verdict.tree).diagnostics,
                                                         after.diagnostics),
                                       *(after.loaded.configuration ? after : verdict).loaded.configuration));
    return made;
}

void UserListSheet::addProblems(EditSheet::Outcome &outcome, QStringList problems)
{
    constexpr qsizetype most = 5;
    if (const qsizetype more = problems.size() - most; more > 0)
        problems = problems.first(most) << tr("There are %n more problem(s).", nullptr, int(more));
    // A multimap lists the newest entry of a key first.
    for (const QString &problem : std::views::reverse(problems))
        outcome.problems.insert(QString(), {u"users.row"_s, Severity::Error, problem});
}

} // namespace csis::shell
