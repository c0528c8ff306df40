// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editor/linemarks.h"

#include <QPainter>
#include <QTextBlock>

namespace csis::editor {

QList<QTextEdit::ExtraSelection> markLines(const QPlainTextEdit *text, int first, int last, look::Role role,
                                           const QString &tooltip)
{
    QColor tint = look::Look::instance().colour(role);
    tint.setAlpha(32);
    QTextCharFormat format;
    format.setBackground(tint);
    format.setProperty(QTextFormat::FullWidthSelection, true);
    format.setToolTip(tooltip);
    QList<QTextEdit::ExtraSelection> marks;
    for (QTextBlock line = text->document()->findBlockByNumber(first);
         line.isValid() && line.blockNumber() <= last; line = line.next())
        marks.append({QTextCursor(line), format});
    return marks;
}

void tintContinuations(QPainter &painter, const QPlainTextEdit &text, const QTextBlock &line,
                       const QRectF &box)
{
    if (line.layout()->lineCount() < 2)
        return;
    for (const QTextEdit::ExtraSelection &mark : text.extraSelections()) {
        if (mark.cursor.block() != line)
            continue;
        const int tinted = line.layout()->lineForTextPosition(mark.cursor.positionInBlock()).lineNumber();
        for (int number = 0; number < line.layout()->lineCount(); ++number) {
            const QTextLine row = line.layout()->lineAt(number);
            if (number != tinted)
                painter.fillRect(QRectF(0, box.top() + row.y(), text.viewport()->width(), row.height()),
                                 mark.format.background());
        }
    }
}

QString markTooltip(const QPlainTextEdit &text, int line)
{
    QString html;
    for (const QTextEdit::ExtraSelection &mark : text.extraSelections()) {
        if (mark.cursor.blockNumber() == line)
            html += Qt::convertFromPlainText(mark.format.toolTip(), Qt::WhiteSpaceNormal);
    }
    return html;
}

} // namespace csis::editor
