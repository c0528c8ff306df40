// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editor/linenotes.h"

#include "widgets/editor/folding.h"
#include "widgets/editor/gutter.h"
#include "widgets/editor/notepainter.h"
#include "widgets/editor/yamleditor.h"

#include <QAccessible>
#include <QTextLayout>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace csis::editor {

namespace {

constexpr QStringView hintSeparator = u" · ";

} // namespace

LineNotes::LineNotes(YamlEditor *editor) : QObject(editor), m_editor(editor)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(800ms);
    connect(&m_pause, &QTimer::timeout, this, [this] {
        // Reading the proposals for an empty value is no pause.
        if (m_editor->isCompletionVisible() && m_editor->textCursor().block().text().endsWith(u' '))
            m_pause.start();
        else
            endTyping();
    });
    m_lookup.setSingleShot(true);
    m_lookup.setInterval(30ms);
    connect(&m_lookup, &QTimer::timeout, this, &LineNotes::findFixes);
    connect(&m_lookup, &QTimer::timeout, this, &LineNotes::announce);
    connect(editor, &YamlEditor::visibleLinesChanged, this, [this] {
        if (!m_hints.isEmpty() || !m_shown.marks().isEmpty())
            m_editor->viewport()->update(); // a note at the edge does not scroll
        m_lookup.start();
    });
    connect(editor, &YamlEditor::caretMoved, this, [this](int line) {
        if (line != m_typedLine)
            endTyping();
        refresh();
    });
}

void LineNotes::clear()
{
    m_shown = {};
    m_hints.clear();
    m_typedLine = -1;
}

void LineNotes::problemsChanged()
{
    if (isTyping())
        return;
    m_shown = *m_editor->m_problems;
    m_fixTitles.removeIf(
        [this](const QHash<QString, QString>::iterator &one) { return !m_asked.contains(one.key()); });
    m_asked.clear();
    m_lookup.start();
    m_editor->viewport()->update();
    m_editor->m_gutter->update();
}

// A note can reach over several lines or appear at the edge, so repainting the edited line is not enough.
void LineNotes::refresh()
{
    if (const QRect view = m_editor->viewport()->rect(); !m_hints.isEmpty())
        m_editor->viewport()->update(
            view.adjusted(0, view.height() - (2 * m_editor->fontMetrics().height()), 0, 0));
    if (m_shown.marks().isEmpty())
        return;
    const auto [first, last] = m_editor->visibleLines();
    const QTextBlock end = m_editor->document()->findBlockByNumber(last);
    if (m_announced.isEmpty() &&
        m_shown
            .within(m_editor->document()->findBlockByNumber(first).position(), end.position() + end.length())
            .isEmpty())
        return;
    m_editor->viewport()->update();
    m_lookup.start();
}

QMap<int, QStringList> LineNotes::hints() const
{
    QMap<int, QStringList> byLine;
    for (const auto &[cursor, parts] : m_hints)
        byLine.insert(cursor.blockNumber(), parts);
    return byLine;
}

void LineNotes::setHints(const QMap<int, QStringList> &hints)
{
    QMap<int, QStringList> before = this->hints();
    m_hints.clear();
    for (const auto &[line, parts] : hints.asKeyValueRange()) {
        if (const QTextBlock block = m_editor->document()->findBlockByNumber(line); block.isValid())
            m_hints.append({QTextCursor(block), parts});
    }
    if (before == hints)
        return;
    QMap<int, QStringList> after = hints;
    before.remove(m_editor->caretLine());
    after.remove(m_editor->caretLine());
    refresh();
    if (before == after && !hints.isEmpty())
        m_editor->updateCaretLine();
    else
        m_editor->viewport()->update();
}

void LineNotes::startTyping()
{
    m_typedLine = m_editor->caretLine();
    m_pause.start();
    refresh();
}

void LineNotes::endTyping()
{
    if (std::exchange(m_typedLine, -1) < 0)
        return;
    problemsChanged();
    Q_EMIT m_editor->typingEnded();
}

QList<const ProblemMarks::Mark *> LineNotes::problemsOn(const QTextBlock &line) const
{
    if (m_shown.marks().isEmpty() ||
        (line.blockNumber() == m_editor->caretLine() && (isTyping() || m_editor->isCompletionVisible())))
        return {};
    return m_shown.within(line.position(), line.position() + line.length() - 1);
}

void LineNotes::findFixes()
{
    if (isTyping() || m_editor->isReadOnly() || !m_editor->isVisible())
        return;
    QList<Diagnostic> problems;
    const int last = m_editor->visibleLines().second;
    for (QTextBlock line = m_editor->firstVisibleBlock(); line.isValid() && line.blockNumber() <= last;
         line = line.next()) {
        const ProblemMarks::Mark *worst =
            m_shown.within(line.position(), line.position() + line.length() - 1).value(0);
        if (worst && line.isVisible() && !m_asked.contains(worst->diagnostic.message) &&
            (worst->diagnostic.severity == Severity::Error || line.blockNumber() == m_editor->caretLine())) {
            m_asked.insert(worst->diagnostic.message);
            problems.append(worst->diagnostic);
        }
    }
    if (problems.isEmpty())
        return;
    m_editor->m_fixSource.of(problems, [self = QPointer(this), problems](const FixSource::Cures &fixes) {
        if (!self)
            return;
        for (qsizetype i = 0; i < problems.size(); ++i)
            self->m_fixTitles.insert(problems.at(i).message, fixes.value(i).value(0).title);
        self->m_editor->viewport()->update();
    });
}

void LineNotes::announce()
{
    const ProblemMarks::Mark *worst = problemsOn(m_editor->textCursor().block()).value(0);
    const QString message = worst ? worst->diagnostic.message : QString();
    if (std::exchange(m_announced, message) != message && worst && m_editor->hasFocus()) {
        QAccessibleAnnouncementEvent announcement(m_editor, message);
        QAccessible::updateAccessibility(&announcement);
    }
}

QString LineNotes::fixText(const Diagnostic &problem, const QTextBlock &line) const
{
    const QString title = m_fixTitles.value(problem.message, problem.fixes.value(0).title).remove(u'`');
    const QString keys = m_editor->m_keys.value(Command::Fix).value(0).toString(QKeySequence::NativeText);
    if (title.isEmpty())
        return {};
    return keys.isEmpty() || line.blockNumber() != m_editor->caretLine() ? tr("Quick fix: %1").arg(title)
                                                                         : u"%1 (%2)"_s.arg(title, keys);
}

QString LineNotes::text(const QTextBlock &line) const
{
    if (const ProblemMarks::Mark *worst = problemsOn(line).value(0))
        return QString(worst->diagnostic.message + u'\n' + fixText(worst->diagnostic, line)).trimmed();
    return hints().value(line.blockNumber()).join(hintSeparator);
}

QString LineNotes::tooltip(const QTextBlock &line) const
{
    return text(line).isEmpty() ? QString() : Qt::convertFromPlainText(text(line), Qt::WhiteSpaceNormal);
}

void LineNotes::paint(QPainter &painter, const QRect &area) const
{
    if (m_hints.isEmpty() && m_shown.marks().isEmpty())
        return;
    const QMap<int, QStringList> byLine = hints();
    const QRect view = m_editor->viewport()->rect();
    QList<NoteRow> rows;
    QPointF origin = m_editor->contentOffset();
    for (QTextBlock line = m_editor->firstVisibleBlock(); line.isValid() && origin.y() <= view.bottom();
         line = line.next()) {
        const qreal height = m_editor->blockBoundingRect(line).height();
        if (!line.isVisible() || line.layout()->lineCount() == 0)
            continue;
        for (int i = 0; i < line.layout()->lineCount(); ++i)
            rows.append({.text = line.layout()->lineAt(i).naturalTextRect().translated(origin).toRect()});
        origin.ry() += height;
        NoteRow &row = rows.last();
        if (folding::isFolded(line)) // the count of its lines is there
            row.text.setRight(view.right());
        row.hasCursor = line.blockNumber() == m_editor->caretLine();
        row.hint = byLine.value(line.blockNumber()).join(hintSeparator);
        if (const ProblemMarks::Mark *worst = problemsOn(line).value(0)) {
            row.problem = &worst->diagnostic;
            row.fix = fixText(worst->diagnostic, line);
        }
    }
    paintNotes(painter, m_editor->font(), rows, view, area);
}

} // namespace csis::editor

#include "moc_linenotes.cpp"
