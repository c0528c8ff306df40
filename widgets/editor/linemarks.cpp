// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editor/linemarks.h"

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
