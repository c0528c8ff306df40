// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/look.h"

#include <QPlainTextEdit>

namespace csis::editor {

/// Tints lines of a text, and gives them a tooltip. The marks follow later edits.
QList<QTextEdit::ExtraSelection> markLines(const QPlainTextEdit *text, int first, int last, look::Role role,
                                           const QString &tooltip);

/// The tooltips of the marks on a line, as rich text.
QString markTooltip(const QPlainTextEdit &text, int line);

/// Qt tints only one row of a marked line that wraps. This tints the others. `box` is the line's place.
void tintContinuations(QPainter &painter, const QPlainTextEdit &text, const QTextBlock &line,
                       const QRectF &box);

} // namespace csis::editor
