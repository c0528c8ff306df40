// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editor/hangingindentlayout.h"

#include "widgets/editor/secretchips.h"

#include <QFontMetricsF>
#include <QTextBlock>
#include <QtMath>

namespace csis::editor {

// Qt has no hook for laying out a block, but asks for its size before it uses the rows.
QRectF HangingIndentLayout::blockBoundingRect(const QTextBlock &block) const
{
    constexpr int longestIndented = 10'000; // a longer line is not worth laying out twice
    const QRectF plain = QPlainTextDocumentLayout::blockBoundingRect(block);
    const QTextLayout *rows = block.layout();
    if (!rows || rows->lineCount() < 2 || rows->lineAt(1).x() > rows->lineAt(0).x() ||
        block.length() > longestIndented)
        return plain;
    const_cast<HangingIndentLayout *>(this)->indentContinuations(block);
    return QPlainTextDocumentLayout::blockBoundingRect(block);
}

void HangingIndentLayout::indentContinuations(QTextBlock block)
{
    constexpr int hangingColumns = 4;
    const QString text = block.text();
    const QList<chips::Chip> secrets = chips::chipsIn(text);
    QTextLayout *rows = block.layout();
    const qreal left = rows->lineAt(0).x();
    const qreal width = rows->lineAt(0).width();
    const auto ownColumns = std::ranges::find_if(text, [](QChar one) { return one != u' '; }) - text.begin();
    const qreal column = QFontMetricsF(document()->defaultFont()).horizontalAdvance(u' ');
    const qreal indent = std::max(1.0, std::min(qreal(ownColumns + hangingColumns) * column, width / 2));

    qreal top = 0;
    rows->beginLayout();
    for (QTextLine row = rows->createLine(); row.isValid(); row = rows->createLine()) {
        const qreal inset = row.lineNumber() == 0 ? 0 : indent;
        row.setLeadingIncluded(true);
        row.setLineWidth(width - inset);
        for (const chips::Chip &chip : secrets) {
            const int end = row.textStart() + row.textLength();
            if (row.textStart() < chip.begin && chip.begin < end && end < chip.end)
                row.setNumColumns(chip.begin - row.textStart(), width - inset);
        }
        row.setPosition({left + inset, top});
        top += row.height() + std::min(0, qCeil(row.leading()));
    }
    rows->endLayout();
    if (block.isVisible() && block.lineCount() != rows->lineCount()) {
        block.setLineCount(rows->lineCount());
        Q_EMIT documentSizeChanged(documentSize());
    }
}

} // namespace csis::editor
