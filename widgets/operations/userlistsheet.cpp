// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/userlistsheet.h"

#include "core/operations/useraddition.h"
#include "core/rules/trialedit.h"
#include "widgets/operations/itemoperations.h"
#include "widgets/operations/keylookup.h"

#include <QComboBox>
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
    EditSheet *sheet = makeEditSheet(
        workspace, tr("Add several users"),
        tr("Paste one person on each line: a login name, and then an SSH public key, github:NAME or "
           "gitlab:NAME. "
           "A spreadsheet needs a header row, with the columns login, key, github, gitlab or admin."));
    sheet->resize(760, 640);
    QPlainTextEdit *list = sheet->addText(tr("People"), tr("Paste the list, or open a file"));
    const QComboBox *group =
        project.defaultsVersion > 0
            ? nullptr
            : sheet->addChoice(tr("Group"), project.names(u"groups"_s), operations::usualGroup(project));
    QObject::connect(sheet->addButton(tr("Open a CSV file…")), &QPushButton::clicked, sheet,
                     [workspace, sheet, list] {
                         workspace->chooseUserList(sheet, [sheet, list](const Result<QString> &text) {
                             if (text)
                                 list->setPlainText(*text);
                             else
                                 sheet->showRefusal(text.error().message);
                         });
                     });
    const auto *lookup = new KeyLookup(
        sheet, workspace, [list] { return operations::readUserList(list->toPlainText()).accounts(); });
    sheet->setMake([=]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = workspace->validated();
        if (!verdict)
            return {};
        return std::bind_front(outcomeOf,
                               Input{verdict, list->toPlainText(),
                                     filesFor(verdict->loaded, workspace->files(), u"users"_s).value(0),
                                     group ? group->currentText() : QString(), lookup->published()});
    });
    sheet->open();
}

EditSheet::Outcome UserListSheet::outcomeOf(const Input &input)
{
    const rules::Verdict &verdict = *input.verdict;
    const operations::UserList list = operations::readUserList(input.text);
    const operations::UserAddition addition(*verdict.loaded.configuration, verdict.meta, list,
                                            input.published);
    const int count = int(addition.users().size());
    constexpr qsizetype mostNotes = 4;
    EditSheet::Outcome made{
        .edits = QList<FileEdit>(),
        .undoText = tr("add %n user(s)", nullptr, count),
        .apply = count == 0 ? tr("Add") : tr("Add %n user(s)", nullptr, count),
        .notes = addition.notes().mid(0, mostNotes),
        .text = [kept = input.verdict](const QString &file) { return kept->tree.files.value(file); },
        .fingerprints = addition.fingerprints()};
    if (const qsizetype more = addition.notes().size() - mostNotes; more > 0)
        made.notes.append(tr("There are %n more note(s) like these.", nullptr, int(more)));
    addProblems(made, addition.problems() + addition.fetchProblems());
    if (addition.problems().isEmpty())
        KeyLookup::offer(made, list.accounts(), input.published);
    if (!made.problems.isEmpty() || made.needsPreparation)
        return made;

    config::ProjectEdit edit(verdict.loaded, verdict.tree.files);
    addition.addTo(edit, input.file, input.group);
    made.edits = edit.edits();
    if (!made.edits || count == 0)
        return made;
    const rules::Verdict after = rules::validateEdited(verdict.tree, *made.edits);
    QStringList problems;
    for (const Diagnostic &error :
         config::newErrors(rules::validateEdited(verdict.tree).diagnostics, after.diagnostics)) {
        problems.append(
            addition.explain(error, *(after.loaded.configuration ? after : verdict).loaded.configuration));
    }
    addProblems(made, problems);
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
