// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/userlistsheet.h"

#include "core/rules/trialedit.h"
#include "widgets/operations/columnselector.h"
#include "widgets/operations/importtable.h"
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
    EditSheet *sheet = makeEditSheet(
        workspace, tr("Add several users"),
        tr("Paste the cells of a spreadsheet, or one person on each line: a login name, and then "
           "an SSH public key, github:NAME or gitlab:NAME."));
    new UserListSheet(workspace, sheet);
    sheet->resize(
        QSize(1100, 860).boundedTo(workspace->window()->size() - QSize(40, 30)).expandedTo({880, 640}));
    sheet->open();
}

UserListSheet::UserListSheet(Workspace *workspace, EditSheet *sheet)
    : QObject(sheet), m_workspace(workspace), m_sheet(sheet),
      m_list(sheet->addText(tr("People"), tr("Paste the list, or open a file"))),
      m_columns(new ColumnSelector), m_table(new ImportTable), m_lookup(new KeyLookup(sheet, workspace))
{
    const config::Configuration &project = *workspace->verdict()->loaded.configuration;
    m_list->setFixedHeight((4 * m_list->fontMetrics().lineSpacing()) +
                           int(m_list->document()->documentMargin()) + (2 * m_list->frameWidth()));
    sheet->addRow(tr("Columns"), m_columns);
    m_lastDay = sheet->addLine(
        tr("Last day"), {}, tr("The last day on which the people on the list can log in. Their files stay."));
    m_lastDay->setPlaceholderText(tr("YYYY-MM-DD, if the logins should end on a certain day"));
    if (!project.isSingleFile)
        m_group = sheet->addChoice(tr("Group"), project.names(u"groups"_s), people::usualGroup(project));
    sheet->setMainView(tr("Rows"), m_table);
    const QPushButton *openFile = sheet->addButton(tr("Open a CSV file…"));
    m_retry = sheet->addButton(tr("Try the missing keys again"));
    m_retry->hide();

    connect(openFile, &QPushButton::clicked, this, &UserListSheet::chooseFile);
    connect(m_retry, &QPushButton::clicked, this, [this] {
        m_retry->hide();
        Q_EMIT m_sheet->keysRequested(m_failedAccounts);
    });
    connect(m_list, &QPlainTextEdit::textChanged, this, &UserListSheet::readList);
    connect(m_columns, &ColumnSelector::changed, sheet, &EditSheet::refresh);
    connect(m_table->model(), &ImportModel::ticksChanged, sheet, &EditSheet::refresh);
    connect(sheet, &EditSheet::outcomeShown, this, [this](const EditSheet::Outcome &outcome) {
        showImport(std::any_cast<const people::UserImport &>(outcome.details));
    });
    sheet->setMake([this]() -> EditSheet::Job {
        const Input now = input();
        return now.verdict ? EditSheet::Job(std::bind_front(outcomeOf, now)) : EditSheet::Job();
    });
}

UserListSheet::Input UserListSheet::input() const
{
    return {m_workspace->validated(),
            m_list->toPlainText(),
            m_columns->choices(),
            m_table->model()->ticks(),
            people::readLastDay(m_lastDay->text(), QDateTime::currentDateTimeUtc()),
            m_group ? m_group->currentText() : QString(),
            m_lookup->published()};
}

void UserListSheet::chooseFile()
{
    m_workspace->chooseUserList(m_sheet, [this](const Result<QString> &text) {
        if (text)
            m_list->setPlainText(*text);
        else
            m_sheet->showRefusal(text.error().message);
    });
}

// The edit for a long list takes a second, so the rows are shown before it is ready.
void UserListSheet::readList()
{
    m_sheet->applyButton()->setEnabled(false); // until the user can see which rows are bad
    const Input now = input();
    workElsewhere(
        this,
        [now] {
            return std::pair(people::readUserList(now.text).columns,
                             now.verdict ? people::UserImport::plan(now.target(), now.request())
                                         : people::UserImport());
        },
        [this, text = now.text](const auto &found) {
            if (m_list->toPlainText() != text)
                return;
            if (!m_sheet->isSettled())
                m_table->setImport(found->second);
            m_columns->setColumns(found->first);
        });
}

void UserListSheet::showImport(const people::UserImport &import)
{
    m_table->setImport(import);
    m_failedAccounts = import.accounts;
    m_failedAccounts.removeIf([this](const rules::KeyAccount &account) {
        return m_lookup->published().value(account).has_value();
    });
    m_retry->setVisible(!m_failedAccounts.isEmpty());
}

people::ImportRequest UserListSheet::Input::request() const
{
    people::UserList list = people::readUserListAs(text, columns);
    list.excluded = ticks.excluded;
    list.setLastDay(lastDay.value_or(QDate()));
    for (const people::NewUser &user : std::as_const(list.users)) {
        if (ticks.restored.contains(user.id()))
            list.restored.append(user.name);
    }
    return {list, group, ticks.removed.values(), published};
}

people::ImportTarget UserListSheet::Input::target() const
{
    return {verdict->loaded, verdict->tree.files, verdict->meta};
}

EditSheet::Outcome UserListSheet::outcomeOf(const Input &input)
{
    const people::ImportRequest request = input.request();
    people::ImportTarget target = input.target();
    target.validate = [&tree = input.verdict->tree](const QList<FileEdit> &edits) {
        const rules::Verdict after = rules::validateEdited(tree, edits);
        return people::ImportTarget::Trial{
            config::newErrors(rules::validateEdited(tree).diagnostics, after.diagnostics),
            after.loaded.configuration};
    };
    const people::UserImport import = people::UserImport::plan(target, request);

    constexpr qsizetype mostLines = 4; // more would push the table out of the sheet
    EditSheet::Outcome made{
        .edits = import.edits,
        .undoText = tr("import a list of users"),
        .apply = buttonText(import),
        .notes = request.list.notes.mid(0, mostLines) + import.consequences,
        .text = [kept = input.verdict](const QString &file) { return kept->tree.files.value(file); },
        .details = import};
    if (const qsizetype more = request.list.notes.size() - mostLines; more > 0)
        made.notes.insert(mostLines, tr("There are %n more note(s) like these.", nullptr, int(more)));
    QStringList problems = import.problems.mid(0, mostLines);
    if (const qsizetype more = import.problems.size() - mostLines; more > 0)
        problems.append(tr("There are %n more problem(s).", nullptr, int(more)));
    if (!input.lastDay)
        problems.prepend(input.lastDay.error().message);
    // A multimap lists the newest entry of a key first.
    for (const QString &problem : std::views::reverse(problems))
        made.problems.insert(QString(), {u"users.row"_s, Severity::Error, problem});
    if (const int bad = import.count(people::RowResult::Status::Bad); bad > 0 && problems.isEmpty())
        made.problems.insert(
            QString(),
            {u"users.row"_s, Severity::Warning,
             bad == 1 ? tr("1 bad row is left out. You can correct it and add the list again later.")
                      : tr("%1 bad rows are left out. You can correct them and add the list again later.")
                            .arg(bad)});

    // An account that has failed makes its row bad, and does not hold up the others.
    QList<rules::KeyAccount> unasked = import.accounts;
    unasked.removeIf([&](const rules::KeyAccount &account) { return input.published.contains(account); });
    if (problems.isEmpty())
        KeyLookup::offer(made, unasked, input.published);
    return made;
}

QString UserListSheet::buttonText(const people::UserImport &import)
{
    using enum people::RowResult::Status;
    QStringList parts;
    if (const int added = import.count(New); added > 0)
        parts.append(tr("add %n user(s)", nullptr, added));
    if (const int updated = import.count(Updated); updated > 0)
        parts.append(tr("update %n user(s)", nullptr, updated));
    if (const int removed = import.count(Removed); removed > 0)
        parts.append(tr("remove %n user(s)", nullptr, removed));
    const QString text = parts.join(u", "_s);
    return text.isEmpty() ? tr("Add") : QString(text.front().toUpper() + text.sliced(1));
}

} // namespace csis::shell

#include "moc_userlistsheet.cpp"
