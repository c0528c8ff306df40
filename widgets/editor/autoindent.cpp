// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editor/autoindent.h"

#include "core/schema/indentation.h"
#include "core/schema/pastedlines.h"
#include "widgets/editor/assist.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editor/yamleditor.h"

#include <QTextBlock>

using namespace Qt::StringLiterals;

namespace csis::editor {

AutoIndent::AutoIndent(YamlEditor *editor, const Assist *assist)
    : m_editor(editor), m_schema(assist ? assist->schemaOf(editor->editorDocument()->path()) : nullptr),
      m_cursor(editor->textCursor()), m_isYaml(editor->editorDocument()->path().endsWith(".yaml"_L1) ||
                                               editor->editorDocument()->path().endsWith(".yml"_L1))
{
    const QTextBlock first = editor->document()->findBlock(m_cursor.selectionStart());
    const QTextBlock last = editor->document()->findBlock(m_cursor.selectionEnd());
    m_head = first.text().first(m_cursor.selectionStart() - first.position());
    m_tail = last.text().sliced(m_cursor.selectionEnd() - last.position());
}

schema::Indentation AutoIndent::place() const
{
    const QString text = m_editor->editorDocument()->text();
    return {m_schema, QStringView(text).split(u'\n'),
            m_editor->document()->findBlock(m_cursor.selectionStart()).blockNumber()};
}

void AutoIndent::replaceHead(const QString &text, const QString &undoText)
{
    const int kept = text.startsWith(m_head) ? int(m_head.size()) : 0; // so that its marks stay
    const int end = m_cursor.selectionEnd();
    m_editor->editorDocument()->beginStep(undoText, m_cursor.position());
    m_cursor.setPosition(m_cursor.selectionStart() - int(m_head.size()) + kept);
    m_cursor.setPosition(end, QTextCursor::KeepAnchor);
    m_cursor.insertText(text.sliced(kept));
    m_editor->editorDocument()->endStep();
    m_editor->setTextCursor(m_cursor);
}

void AutoIndent::startLine()
{
    const schema::Indentation here = place();
    // The editor has added the closing brackets, so a value is complete before them.
    if (!m_cursor.hasSelection() && !m_tail.isEmpty() && yaml::shapeOf(m_head).missingClosers() == m_tail &&
        !u"[{,"_s.contains(m_head.trimmed().back())) {
        m_cursor.movePosition(QTextCursor::EndOfBlock);
        m_head += std::exchange(m_tail, {});
    }
    const bool isBlank = m_head.trimmed().isEmpty();
    const int column = !m_isYaml || (isBlank && !m_tail.isEmpty()) ? yaml::shapeOf(m_head).indent()
                                                                   : here.ofNextLine(m_head);
    if (isBlank && !m_cursor.hasSelection())
        m_cursor.movePosition(QTextCursor::StartOfBlock, QTextCursor::KeepAnchor);
    m_cursor.insertText(u'\n' + QString(column, u' '));
    m_editor->setTextCursor(m_cursor);
}

bool AutoIndent::type(const QString &character)
{
    if (!m_isYaml || character.size() != 1 || !u"-:["_s.contains(character) || m_cursor.hasSelection() ||
        !m_tail.trimmed().isEmpty())
        return false;
    const QString typed = m_head + character;
    const yaml::LineShape line = yaml::shapeOf(typed);
    const QString above = m_cursor.block().previous().text();
    // Completion writes a list's first dash, which the user may not expect.
    if (m_head.sliced(line.indent()) == "- "_L1 && above.endsWith(u':') &&
        !place().isInValue(line.indent())) {
        const QString below = m_cursor.block().next().text();
        if (character == "-"_L1) {
            m_cursor.deletePreviousChar();
            return true;
        }
        if (character == "["_L1 && yaml::shapeOf(below).indent() < line.indent()) {
            m_head.prepend(u'\n');
            replaceHead(u" []"_s, tr("join lines"));
            m_editor->moveCursor(QTextCursor::PreviousCharacter);
            return true;
        }
    }
    if (typed.trimmed() != "-"_L1 && (line.key.isEmpty() || !line.rest.isEmpty()))
        return false;
    const int column = place().ofLine(line, line.indent());
    if (column == line.indent())
        return false;
    // These are two steps, so that Undo takes back only the move.
    m_cursor.insertText(character);
    m_head = typed;
    replaceHead(QString(column, u' ') + typed.sliced(line.indent()), tr("indent the line"));
    return true;
}

void AutoIndent::paste(const QString &text)
{
    const QString all = m_editor->editorDocument()->text();
    replaceHead(m_isYaml ? schema::fitPastedText(m_schema, all.first(m_cursor.selectionStart()),
                                                 all.sliced(m_cursor.selectionEnd()), text)
                         : QString(m_head + text),
                tr("paste"));
}

} // namespace csis::editor
