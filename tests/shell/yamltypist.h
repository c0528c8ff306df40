// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/yaml/lineshape.h"
#include "widgets/editor/completionpopup.h"
#include "widgets/editor/yamleditor.h"

#include <QApplication>
#include <QClipboard>
#include <QRandomGenerator>
#include <QTest>
#include <QTextBlock>

namespace csis::test {

/// Presses the key of a character. '\n' is Enter, '\t' is Tab and '\b' is Backspace.
inline void typeCharacter(QWidget *editor, QChar c)
{
    const int key = c == u'\n'   ? Qt::Key_Return
                    : c == u'\t' ? Qt::Key_Tab
                    : c == u'\b' ? Qt::Key_Backspace
                                 : Qt::Key(c.toUpper().unicode());
    QKeyEvent event(QEvent::KeyPress, key, Qt::NoModifier, c);
    QApplication::sendEvent(editor, &event);
}

inline void pasteText(QWidget *editor, const QString &text)
{
    QApplication::clipboard()->setText(text);
    QTest::keyClick(editor, Qt::Key_V, Qt::ControlModifier);
}

/// Types YAML as a person does: without its indentation, with typos, and with pastes from another depth. It
/// corrects a line's column only where a block ends, which the editor cannot always know.
class YamlTypist
{
public:
    YamlTypist(editor::YamlEditor *editor, quint32 seed, bool completes)
        : m_editor(editor), m_random(seed), m_completes(completes)
    {
    }

    std::function<void()> afterKey = [] {};
    std::function<void()> beforeEntry = [] {};
    int corrections = 0;

    /// Begins on the line of the cursor, which is empty.
    void type(const QString &text)
    {
        const QStringList lines = text.split(u'\n');
        int previous = 0;
        for (qsizetype i = 0; i < lines.size(); ++i) {
            if (i > 0)
                endLine();
            const yaml::LineShape line = yaml::shapeOf(lines[i]);
            if (line.indent() <= 2)
                beforeEntry();
            if (line.indent() == 2 && !line.dashes.isEmpty() && m_editor->caretColumn() <= 4 && chance(4))
                i = pasteEntry(lines, i);
            else if (!lines[i].isEmpty())
                typeLine(lines[i], line.indent() < previous);
            previous = line.blank ? std::numeric_limits<int>::max() : yaml::shapeOf(lines[i]).indent();
        }
    }

private:
    bool chance(int oneIn) { return m_random.bounded(oneIn) == 0; }
    QString head() const { return m_editor->textCursor().block().text().first(m_editor->caretColumn()); }

    const editor::CompletionPopup *list() const
    {
        return m_editor->isCompletionVisible() ? m_editor->findChild<editor::CompletionPopup *>() : nullptr;
    }

    void press(QChar c)
    {
        typeCharacter(m_editor, c);
        afterKey();
    }

    void press(Qt::Key key)
    {
        QTest::keyClick(m_editor, key);
        afterKey();
    }

    void endLine()
    {
        if (list() && list()->isChosen() && !head().endsWith(list()->current().text))
            press(Qt::Key_Escape); // a longer name is highlighted
        press(u'\n');
    }

    qsizetype pasteEntry(const QStringList &lines, qsizetype at)
    {
        const QString indent(m_random.bounded(7), u' ');
        QString copied = (chance(2) ? indent : QString()) + lines[at].sliced(2);
        while (lines.value(at + 1).startsWith(u"   "))
            copied += u'\n' + indent + lines[++at].sliced(2);
        pasteText(m_editor, copied);
        afterKey();
        return at;
    }

    void typeLine(const QString &text, bool endsBlock)
    {
        const yaml::LineShape line = yaml::shapeOf(text);
        const QString content = text.sliced(line.indent());
        const auto typed = [this] { return head().sliced(yaml::shapeOf(head()).indent()); };
        const qsizetype placed = std::max(1, line.restColumn - line.indent());
        for (qsizetype done = 0; done < content.size();) {
            if (content[done].isLetter() && chance(30)) {
                press(QChar(u'a' + m_random.bounded(26)));
                press(u'\b');
            }
            const QString word = content.sliced(done).section(u' ', 0, 0);
            if (word.size() > 50 && done > 0 && !word.contains(u'"') && m_editor->textCursor().atBlockEnd())
                pasteText(m_editor, word); // nobody types a key or an encrypted value
            else
                press(offersNext(typed(), content) && chance(2) ? QChar(u'\t') : content[done]);
            QVERIFY2(content.startsWith(typed()) && typed().size() > done,
                     qPrintable(head() + QStringLiteral(" instead of ") + text));
            done = typed().size();
            if (done >= placed && yaml::shapeOf(head()).indent() != line.indent()) {
                QVERIFY2(endsBlock, qPrintable(head() + QStringLiteral(" instead of ") + text));
                corrections += line.blank ? 0 : 1;
                moveTo(line.indent());
            }
        }
    }

    bool offersNext(const QString &typed, const QString &content) const
    {
        if (!m_completes || !list())
            return false;
        qsizetype word = typed.size();
        while (word > 0 && editor::isWordLetter(typed[word - 1]))
            --word;
        const editor::Proposal proposal = list()->current();
        const QString result =
            typed.first(word) + (proposal.insert.isEmpty() ? proposal.text : proposal.insert);
        return result.size() > typed.size() && content.startsWith(result);
    }

    void moveTo(int column)
    {
        const int indent = yaml::shapeOf(head()).indent();
        for (int at = indent; at > column; at -= 2)
            press(Qt::Key_Backtab);
        for (int at = indent; at < column; at += 2) {
            for (const Qt::Key key : {Qt::Key_Home, Qt::Key_Tab, Qt::Key_End})
                press(key);
        }
    }

    editor::YamlEditor *m_editor;
    QRandomGenerator m_random;
    bool m_completes;
};

} // namespace csis::test
