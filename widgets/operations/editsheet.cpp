// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/editsheet.h"

#include "core/base/linediff.h"
#include "core/yaml/edits.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"
#include "widgets/preview/codeview.h"
#include "widgets/workspace/elsewhere.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QRegularExpression>
#include <QShowEvent>
#include <QTabWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;
using csis::preview::LineMark;

namespace csis::shell {
namespace {

constexpr int keysMilliseconds = 30; // keys that come faster are one change
constexpr qsizetype mostRows = 600;

QString problemsHtml(const QList<Diagnostic> &problems)
{
    QStringList lines;
    for (const Diagnostic &problem : problems) {
        const QColor color = look::Look::instance().colour(problem.severity == Severity::Error ? look::Role::Error : look::Role::Warning);
        lines.append(u"<span style=\"color:%1\">%2</span>"_s.arg(color.name(), forStudio(problem.message).toHtmlEscaped()));
    }
    return lines.join(u"<br/>"_s);
}

} // namespace

ChangeRows changeRows(const QString &file, const QString &before, const QString &after, int context)
{
    const QStringList was = before.split(u'\n');
    const QStringList now = after.split(u'\n');
    ChangeRows rows;
    QStringList lines;
    const auto add = [&](const QString &line, LineMark mark, int number) {
        lines.append(line);
        rows.marks.append(int(mark));
        rows.numbers.append(number);
    };
    add(u"# "_s + file, LineMark::Empty, 0);
    int shown = 0; // lines of `now` that stand in the rows, or were passed over
    const QList<Hunk> hunks = diffLines(was, now);
    for (qsizetype i = 0; i < hunks.size(); ++i) {
        const Hunk &hunk = hunks.at(i);
        const int from = std::max(shown, hunk.newBegin - context);
        if (from > shown && i > 0)
            add(u"  …"_s, LineMark::Empty, 0);
        for (int line = from; line < hunk.newBegin; ++line)
            add(now.at(line), LineMark::None, line + 1);
        for (int line = hunk.oldBegin; line < hunk.oldEnd; ++line)
            add(was.at(line), LineMark::Removed, 0);
        for (int line = hunk.newBegin; line < hunk.newEnd; ++line)
            add(now.at(line), LineMark::Added, line + 1);
        const int next = i + 1 < hunks.size() ? hunks.at(i + 1).newBegin : int(now.size());
        shown = std::min(hunk.newEnd + context, next);
        for (int line = hunk.newEnd; line < shown; ++line)
            add(now.at(line), LineMark::None, line + 1);
    }
    rows.places = int(hunks.size());
    rows.text = lines.join(u'\n');
    return rows;
}

/// What a job gave, ready to be shown.
struct EditSheet::Shown {
    Outcome outcome;
    QString text;
    QList<LineMark> marks;
    QList<int> numbers;
    int places = 0;
};

EditSheet::EditSheet(const QString &title, const QString &explanation, QWidget *parent)
    : QDialog(parent), m_grid(new QGridLayout), m_why(new QLabel(explanation)), m_notes(new QLabel), m_count(new QLabel),
      m_changes(new preview::CodeView), m_apply(new QPushButton), m_fingerprints(new QPlainTextEdit), m_progress(new QProgressBar)
{
    setObjectName(u"edit-sheet"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowModality(Qt::WindowModal);
    setWindowTitle(title);
    resize(680, 560);
    auto *heading = new QLabel(title);
    heading->setFont(look::Look::heading(font()));
    heading->setTextFormat(Qt::PlainText);
    m_why->setWordWrap(true);
    m_why->setTextFormat(Qt::PlainText);
    m_why->setForegroundRole(QPalette::PlaceholderText);
    m_grid->setHorizontalSpacing(look::space);
    m_grid->setVerticalSpacing(look::spaceSmall);
    m_grid->setColumnStretch(1, 1);
    m_notes->setWordWrap(true);
    m_notes->setTextFormat(Qt::RichText);
    m_notes->setAccessibleName(tr("Notes"));
    m_notes->hide();
    m_fingerprints->setObjectName(u"fingerprints"_s);
    m_fingerprints->setAccessibleName(tr("Fingerprints of the keys"));
    m_fingerprints->setReadOnly(true);
    m_fingerprints->setTabChangesFocus(true);
    m_fingerprints->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_fingerprints->hide();
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->hide();
    auto *changed = m_previewTitle = new QLabel(tr("Preview of the edit"));
    changed->setFont(look::Look::heading(font()));
    m_count->setForegroundRole(QPalette::PlaceholderText);
    m_changes->setAccessibleName(tr("Preview of the edit"));
    m_changes->setMinimumHeight(100);
    m_changes->setFrameShape(QFrame::NoFrame);
    auto *cancel = new QPushButton(tr("Cancel"));
    m_apply->setDefault(true);
    m_apply->setObjectName(u"apply"_s);
    m_soon.setSingleShot(true);
    m_soon.setInterval(keysMilliseconds);

    auto *head = new QHBoxLayout;
    head->addWidget(changed);
    head->addStretch(1);
    head->addWidget(m_count);
    auto *buttons = m_buttons = new QHBoxLayout;
    buttons->setSpacing(look::spaceSmall);
    buttons->addWidget(m_price);
    buttons->addStretch(1);
    buttons->addWidget(cancel);
    buttons->addWidget(m_apply);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(look::spaceLarge, look::spaceLarge, look::spaceLarge, look::spaceLarge);
    layout->setSpacing(look::spaceSmall);
    layout->addWidget(heading);
    layout->addWidget(m_why);
    layout->addSpacing(look::spaceTiny);
    layout->addLayout(m_grid);
    layout->addSpacing(look::spaceTiny);
    layout->addWidget(m_notes);
    layout->addWidget(m_progress);
    layout->addWidget(m_fingerprints, 1);
    layout->addLayout(head);
    layout->addWidget(m_changes, 1);
    layout->addLayout(buttons);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_apply, &QPushButton::clicked, this, &EditSheet::apply);
    connect(&look::Look::instance(), &look::Look::changed, this, [this] {
        if (m_made && isSettled())
            take(m_made);
    });
    connect(&m_soon, &QTimer::timeout, this, &EditSheet::start);
}

EditSheet::~EditSheet() = default;

EditSheet::Row EditSheet::makeRow(const QString &label, QWidget *editor, const QString &doc)
{
    auto *name = new QLabel(label);
    name->setTextFormat(Qt::PlainText);
    name->setToolTip(doc);
    name->setBuddy(editor);
    editor->setToolTip(doc);
    QWidget *target = editor->focusProxy() ? editor->focusProxy() : editor;
    target->setAccessibleName(label);
    target->setAccessibleDescription(doc);
    return {{}, {}, name, editor, target};
}

// The rows from top to bottom, and so does Tab go.
void EditSheet::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    auto row = std::ranges::find(m_rows, u"name"_s, &Row::path);
    if (row == m_rows.end())
        row = m_rows.begin();
    if (!event->spontaneous())
        (row != m_rows.end() && row->label ? row->input : m_apply)->setFocus(Qt::TabFocusReason);
}

void EditSheet::layOut()
{
    while (m_grid->count() > 0)
        delete m_grid->takeAt(0);
    QWidget *before = nullptr;
    for (int number = 0; number < m_rows.size(); ++number) {
        const Row &row = m_rows.at(number);
        if (row.label)
            m_grid->addWidget(row.label, 2 * number, 0);
        if (row.problems)
            m_grid->addWidget(row.problems, 2 * number + 1, 1);
        m_grid->addWidget(row.editor, 2 * number, row.label ? 1 : 0, 1, row.label ? 1 : 2);
        if (before)
            setTabOrder(before, row.input);
        before = row.input;
    }
}

QLineEdit *EditSheet::addLine(const QString &label, const QString &value, const QString &doc)
{
    auto *line = new QLineEdit(value);
    m_rows.append(makeRow(label, line, doc));
    layOut();
    line->selectAll();
    connect(line, &QLineEdit::textChanged, this, &EditSheet::choiceChanged);
    return line;
}

QComboBox *EditSheet::addChoice(const QString &label, const QStringList &choices, const QString &current, const QString &doc)
{
    auto *box = new QComboBox;
    box->addItems(choices);
    box->setCurrentText(current);
    m_rows.append(makeRow(label, box, doc));
    layOut();
    connect(box, &QComboBox::currentTextChanged, this, &EditSheet::choiceChanged);
    return box;
}

QPlainTextEdit *EditSheet::addText(const QString &label, const QString &placeholder)
{
    auto *text = new QPlainTextEdit;
    text->setPlaceholderText(placeholder);
    text->setTabChangesFocus(true);
    text->setLineWrapMode(QPlainTextEdit::NoWrap);
    text->setMaximumHeight(7 * fontMetrics().lineSpacing());
    m_rows.append(makeRow(label, text, {}));
    layOut();
    connect(text, &QPlainTextEdit::textChanged, this, &EditSheet::choiceChanged);
    return text;
}

void EditSheet::addRow(const QString &label, QWidget *editor)
{
    m_rows.append(makeRow(label, editor, {}));
    layOut();
}

void EditSheet::setMainView(const QString &title, QWidget *view)
{
    auto *tabs = new QTabWidget;
    tabs->setDocumentMode(true);
    tabs->addTab(view, title);
    tabs->addTab(m_changes, m_previewTitle->text());
    m_previewTitle->hide();
    m_count->hide();
    auto *column = static_cast<QVBoxLayout *>(layout());
    column->insertWidget(column->indexOf(m_notes), tabs, 1);
    setTabOrder(m_rows.last().input, tabs);
    setTabOrder(tabs, view);
    setTabOrder(view, m_changes);
}

QCheckBox *EditSheet::addTick(const QString &text, bool on)
{
    auto *box = new QCheckBox(text);
    box->setChecked(on);
    box->hide();
    m_rows.append({{}, {}, nullptr, box, box});
    layOut();
    connect(box, &QCheckBox::toggled, this, &EditSheet::choiceChanged);
    return box;
}

void EditSheet::setFields(const QList<FormField> &fields, const Names &names, const forms::KeyChooser &chooseKey)
{
    QList<Row> rows;
    QList<Row> old = m_rows;
    for (const FormField &field : fields) {
        const QStringList known = field.field.isReference() ? names(field.field.refersTo) : QStringList();
        const QString shape = SheetInput::shapeOf(field, known);
        const auto there = std::ranges::find(old, field.path, &Row::path);
        if (there != old.end() && there->shape == shape) { // who is in it stays in it
            rows.append(*there);
            old.erase(there);
            continue;
        }
        auto *input = new SheetInput(field, known, chooseKey, this);
        input->setValue(value(field.path).isEmpty() ? field.value : value(field.path));
        const QString label = field.path.contains(u'.') && field.field.form.label.isEmpty() ? QString(field.path).replace(u'.', u" · "_s) : field.field.label();
        Row &row = rows.emplaceBack(makeRow(field.field.required ? tr("%1 (required)").arg(label) : label, input,
                                            u"%1: %2"_s.arg(field.field.name, field.field.doc)));
        row.path = field.path;
        row.shape = shape;
        row.problems = new QLabel(this);
        row.problems->setObjectName(field.path + u"-problems"_s);
        row.problems->setWordWrap(true);
        row.problems->hide();
        connect(input, &SheetInput::changed, this, [this, path = field.path] {
            choiceChanged();
            Q_EMIT fieldChanged(path);
        });
    }
    for (const Row &row : std::as_const(old)) {
        if (row.path.isEmpty()) {
            rows.append(row);
            continue;
        }
        for (QWidget *gone : {row.label, row.editor, static_cast<QWidget *>(row.problems)}) {
            gone->hide();
            gone->deleteLater();
        }
    }
    m_rows = rows;
    layOut();
    choiceChanged();
}

void EditSheet::suggest(const QString &path, const forms::Suggestions &suggestions)
{
    const auto row = std::ranges::find(m_rows, path, &Row::path);
    if (auto *line = row == m_rows.end() ? nullptr : qobject_cast<QLineEdit *>(row->input))
        forms::SuggestionList::attach(line, suggestions);
}

QString EditSheet::value(const QString &path) const
{
    const auto row = std::ranges::find(m_rows, path, &Row::path);
    return row == m_rows.end() ? QString() : static_cast<SheetInput *>(row->editor)->value();
}

AddForm::Values EditSheet::values() const
{
    AddForm::Values all;
    for (const Row &row : m_rows) {
        if (!row.path.isEmpty())
            all.insert(row.path, value(row.path));
    }
    return all;
}

QPushButton *EditSheet::addButton(const QString &text)
{
    auto *button = new QPushButton(text);
    m_buttons->insertWidget(m_buttons->indexOf(m_price), button);
    return button;
}

void EditSheet::showRefusal(const QString &message)
{
    m_refusal = message;
    showNotes();
}

void EditSheet::showProgress(int done, int total)
{
    m_progress->setRange(0, total > 1 ? total : 0);
    m_progress->setValue(done);
    m_progress->setVisible(done < total);
    m_apply->setEnabled(false);
    if (done >= total)
        refresh();
}

void EditSheet::addAlternative(const QString &text, QAction *action)
{
    const QPushButton *button = addButton(text);
    connect(button, &QPushButton::clicked, this, &QDialog::reject);
    connect(button, &QPushButton::clicked, action, &QAction::trigger, Qt::QueuedConnection);
}

void EditSheet::setMake(std::function<Job()> prepare)
{
    m_prepare = std::move(prepare);
    start();
}

void EditSheet::choiceChanged()
{
    m_refusal.clear();
    if (m_prepare)
        m_soon.start();
}

void EditSheet::refresh()
{
    if (m_prepare)
        start();
}

void EditSheet::start()
{
    m_soon.stop();
    m_again = m_working; // what comes of it is of older choices: it starts anew then
    if (m_working)
        return;
    const Job job = m_prepare();
    m_waits = !job;
    if (m_waits)
        return;
    m_working = true;
    workElsewhere(this, [job] { return make(job); }, [this](const std::shared_ptr<const Shown> &made) { take(made); });
}

EditSheet::Shown EditSheet::make(const Job &job)
{
    Shown shown{job(), {}, {}, {}, 0};
    if (!shown.outcome.edits)
        return shown;
    QStringList texts;
    for (const FileEdit &edit : *shown.outcome.edits) {
        const yaml::Source source{edit.file, shown.outcome.text(edit.file)};
        const ChangeRows rows = changeRows(edit.file, QString::fromUtf8(source.bytes).remove(u'\r'),
                                           QString::fromUtf8(yaml::apply(source, edit.edits)).remove(u'\r'));
        shown.places += rows.places;
        const QStringList lines = rows.text.split(u'\n');
        for (qsizetype row = 0; row < lines.size() && texts.size() < mostRows; ++row) {
            texts.append(lines.at(row));
            shown.marks.append(LineMark(rows.marks.at(row)));
            shown.numbers.append(rows.numbers.at(row));
        }
        if (texts.size() == mostRows) { // the rest is counted: nobody reads more, and every line is laid out
            texts.append(u"  …"_s);
            shown.marks.append(LineMark::Empty);
            shown.numbers.append(0);
        }
    }
    shown.text = texts.join(u'\n');
    return shown;
}

void EditSheet::take(const std::shared_ptr<const Shown> &shown)
{
    m_working = false;
    m_made = shown;
    if (m_again || m_soon.isActive()) { // typed on meanwhile
        start();
        return;
    }
    const Outcome &outcome = shown->outcome;
    if (!outcome.explanation.isEmpty())
        m_why->setText(outcome.explanation);
    qsizetype tick = 0;
    for (const Row &row : std::as_const(m_rows)) {
        if (!row.label)
            row.editor->setVisible(tick++ < outcome.ticks);
        if (row.problems) {
            row.problems->setText(problemsHtml(outcome.problems.values(row.path)));
            row.problems->setVisible(outcome.problems.contains(row.path));
        }
    }
    showNotes();
    m_changes->setCode(u"change.yaml"_s, shown->text);
    m_changes->setMarks(shown->marks, true);
    m_changes->setLineNumbers(shown->text.isEmpty() ? QList<int>{0} : shown->numbers); // a text that is none has no first line
    const int files = outcome.edits ? int(outcome.edits->size()) : 0;
    m_count->setText(shown->places == 0 ? tr("nothing") : tr("%n place(s)", nullptr, shown->places) + u" · "_s + tr("%n file(s)", nullptr, files));
    m_price->setPrice(outcome.price);
    m_apply->setText(outcome.apply);
    m_fingerprints->setPlainText(outcome.fingerprints.join(u'\n'));
    m_fingerprints->setVisible(!outcome.fingerprints.isEmpty());
    m_apply->setEnabled(m_progress->isHidden() && (!outcome.missingKeys.isEmpty() || (shown->places > 0 && !std::ranges::contains(outcome.problems, Severity::Error, &Diagnostic::severity))));
    Q_EMIT outcomeShown(outcome);
    if (std::exchange(m_applyThen, false) && m_apply->isEnabled())
        apply();
}

void EditSheet::showNotes()
{
    QStringList notes;
    const auto warn = [&](const QString &before, const QString &text) {
        notes.append(u"<span style=\"color:%1\"><b>%2</b> %3</span>"_s.arg(look::Look::instance().colour(look::Role::Warning).name(), before,
                                                                          forStudio(text).toHtmlEscaped()));
    };
    if (!m_refusal.isEmpty())
        warn(tr("Not applied:"), m_refusal);
    if (m_made && !m_made->outcome.edits)
        warn(tr("Cannot apply yet:"), m_made->outcome.edits.error().message);
    if (m_made) {
        if (m_made->outcome.problems.contains(QString()))
            notes.append(problemsHtml(m_made->outcome.problems.values(QString())));
        for (const QString &note : m_made->outcome.notes)
            notes.append(forStudio(note).toHtmlEscaped().replace(u'\n', u"<br/>"_s));
    }
    m_notes->setText(notes.join(u"<br/>"_s));
    m_notes->setVisible(!notes.isEmpty());
}

void EditSheet::apply()
{
    if (!isSettled()) { // the last keys are still under way
        m_applyThen = true;
        if (!m_working && !m_waits)
            start();
        return;
    }
    if (m_made && !m_made->outcome.missingKeys.isEmpty()) {
        Q_EMIT keysRequested(m_made->outcome.missingKeys);
        return;
    }
    if (!m_made || !m_made->outcome.edits || !m_carryOut)
        return;
    m_refusal = m_carryOut(m_made->outcome);
    if (m_refusal.isEmpty()) {
        accept();
        return;
    }
    showNotes();
    start();
}

QString EditSheet::notesText() const
{
    QString text = m_notes->text();
    return text.remove(QRegularExpression(u"<[^>]*>"_s));
}

} // namespace csis::shell

#include "moc_editsheet.cpp"
