// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The list of completions of the editor.
#include "core/yaml/lineshape.h"
#include "widgets/editor/assist.h"
#include "widgets/editor/completionpopup.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editor/linenotes.h"
#include "widgets/editor/yamleditor.h"

#include <QTextBlock>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::editor {

bool YamlEditor::isCompletionVisible() const
{
    return m_popup && m_popup->isVisible();
}

void YamlEditor::showCompletion()
{
    complete(true);
}

QString YamlEditor::wordBefore(int from) const
{
    const QString line = textCursor().block().text();
    const int column = caretColumn();
    return from <= column ? line.sliced(from, column - from) : QString();
}

void YamlEditor::complete(bool asked)
{
    if (!m_assist || !m_document || isReadOnly())
        return;
    Q_EMIT aboutToComplete();
    const Proposals proposals = m_assist->complete(m_document->path(), m_document->text(), caretLine(), caretColumn());
    m_wordFrom = std::clamp(proposals.from, 0, caretColumn());
    // A key that belongs further out also replaces a part of the indentation.
    const QString word = wordBefore(std::max(m_wordFrom, yaml::shapeOf(wordBefore(0)).indent()));
    // Unasked, a list helps only with something to go by, or where a value is due.
    const bool due = !word.isEmpty() || wordBefore(0).endsWith(u": "_s) || wordBefore(0).endsWith(u"- "_s);
    if (proposals.items.isEmpty() || (!asked && !due)) {
        if (m_popup)
            m_popup->hide();
        return;
    }
    if (!m_popup) {
        m_popup = new CompletionPopup(this);
        connect(m_popup, &CompletionPopup::accepted, this, &YamlEditor::accept);
    }
    m_popup->setProposals(proposals.items);
    const bool some = m_popup->filter(word);
    const bool done = some && m_popup->count() == 1 && m_popup->current().text == word && m_popup->current().kind != Proposal::Kind::Key;
    if (!some || (done && !asked)) {
        m_popup->hide();
        return;
    }
    if (asked)
        m_popup->choose();
    QRect caret = cursorRect();
    caret.moveLeft(caret.left() - fontMetrics().horizontalAdvance(word));
    m_popup->popUp(QRect(viewport()->mapToGlobal(caret.topLeft()), caret.size()));
}

void YamlEditor::accept()
{
    if (!isCompletionVisible() || !m_document)
        return;
    const Proposal proposal = m_popup->current();
    m_popup->hide();
    QString text = proposal.insert.isEmpty() ? proposal.text : proposal.insert;
    QTextCursor cursor = textCursor();
    const QString line = cursor.block().text();
    int end = cursor.positionInBlock();
    while (end < line.size() && isWordLetter(line.at(end)))
        ++end;
    // "key: " must not double what already stands behind the word.
    if (text.endsWith(u": "_s) && line.sliced(end).startsWith(u':'))
        text.chop(2);
    m_document->beginStep(tr("complete %1").arg(proposal.text), textCursor().position());
    const bool isEntry = proposal.kind == Proposal::Kind::Entry;
    const int first = caretLine();
    cursor.setPosition(cursor.block().position() + (isEntry ? 0 : m_wordFrom));
    cursor.setPosition(cursor.block().position() + end, QTextCursor::KeepAnchor);
    cursor.insertText(text);
    m_document->endStep();
    setTextCursor(cursor);
    ensureCursorVisible();
    if (isEntry) {
        m_entryEnd = QTextCursor(cursor.block());
        goTo(first, int(text.size()));
    } else if (proposal.kind == Proposal::Kind::Key && text.endsWith(u' ')) {
        complete(false);
    }
    m_notes->startTyping();
}

// In an entry that completion has just added, moves to the next key that has no value yet.
bool YamlEditor::goToNextValue()
{
    if (m_entryEnd.isNull() || !textCursor().atBlockEnd() || caretLine() >= m_entryEnd.blockNumber())
        return false;
    const QString next = textCursor().block().next().text();
    if (!next.endsWith(u": "_s))
        return false;
    goTo(caretLine() + 1, int(next.size()));
    if (caretLine() == m_entryEnd.blockNumber())
        m_entryEnd = {};
    m_notes->startTyping();
    complete(false);
    return true;
}

} // namespace csis::editor
