// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editor/notepainter.h"

#include "widgets/look/look.h"
#include "widgets/look/problemstyle.h"

#include <QApplication>

namespace csis::editor {

namespace {

constexpr int noteGap = 12;
constexpr int notePadding = 5;

int wrappedHeight(const QFontMetrics &metrics, const QString &text, int width)
{
    return text.isEmpty()
               ? 0
               : metrics.boundingRect(0, 0, width - (2 * notePadding), 0, Qt::TextWordWrap, text).height();
}

int noteHeight(const QFontMetrics &metrics, const NoteRow &row, int width)
{
    return wrappedHeight(metrics, row.problem->message, width) + wrappedHeight(metrics, row.fix, width);
}

QRect roomAfter(const NoteRow &row, const QRect &view)
{
    return {QPoint(std::max(0, row.text.right()) + noteGap, row.text.top()),
            QPoint(view.right() - 2, row.text.bottom())};
}

// The box that holds the whole note of a row without covering text or another problem. Null if there is none.
QRect wrappingBox(const QFontMetrics &metrics, const QList<NoteRow> &rows, qsizetype at, const QRect &view)
{
    const NoteRow &row = rows.at(at);
    const int mostRows = row.hasCursor ? 7 : row.problem->severity == Severity::Error ? 4 : 1;
    QRect box = roomAfter(row, view);
    for (qsizetype next = at + 1; next <= at + mostRows; ++next) {
        if (box.width() < 20 * metrics.averageCharWidth() || box.bottom() > view.bottom())
            break;
        if (noteHeight(metrics, row, box.width()) <= box.height() + 1) {
            const int widest =
                std::max(metrics.horizontalAdvance(row.problem->message), metrics.horizontalAdvance(row.fix));
            box.setWidth(std::min(box.width(), widest + (3 * notePadding)));
            return box;
        }
        const NoteRow below = rows.value(next);
        if (below.problem)
            break;
        box.setLeft(std::max(box.left(), below.text.right() + noteGap));
        box.setHeight(box.height() + row.text.height());
    }
    return {};
}

void paintProblem(QPainter &painter, const QRect &box, Severity severity, const QString &message,
                  const QString &fix = {})
{
    using enum look::Role;
    const look::Look &theme = look::Look::instance();
    const look::Role role = look::severityRole(severity);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.softGround(role));
    painter.drawRoundedRect(box, 3, 3);
    const QRect inner = box.adjusted(notePadding, 0, -notePadding, 0);
    painter.setPen(theme.colour(role));
    painter.drawText(inner, Qt::TextWordWrap, message);
    painter.setPen(theme.colour(Text));
    painter.drawText(inner.adjusted(0, wrappedHeight(painter.fontMetrics(), message, box.width()), 0, 0),
                     Qt::TextWordWrap, fix);
}

void paintHint(QPainter &painter, const QRect &room, const QString &hint)
{
    painter.setPen(look::Look::instance().colour(look::Role::Muted));
    painter.drawText(room, Qt::AlignVCenter | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(hint, Qt::ElideRight, room.width()));
}

void paintAtEdge(QPainter &painter, const NoteRow &row, const QRect &view)
{
    const int height = row.problem ? noteHeight(painter.fontMetrics(), row, view.width()) : row.text.height();
    QRect box = view;
    box.setTop(view.bottom() - std::min(height + 2, view.height() / 3));
    const bool coversRow = box.top() <= row.text.bottom();
    if (row.problem) {
        paintProblem(painter, box.translated(0, coversRow ? -box.top() : 0), row.problem->severity,
                     row.problem->message, row.fix);
    } else if (!coversRow) {
        painter.fillRect(box, QApplication::palette().alternateBase());
        paintHint(painter, box.adjusted(notePadding, 0, 0, 0), row.hint);
    }
}

} // namespace

void paintNotes(QPainter &painter, const QFont &codeFont, const QList<NoteRow> &rows, const QRect &view,
                const QRect &dirty)
{
    QFont font = QApplication::font(); // so that nobody takes a note for a part of the file
    font.setPointSizeF(codeFont.pointSizeF() * 0.9);
    painter.setFont(font);
    const QFontMetrics metrics = painter.fontMetrics();
    const NoteRow *cutOff = nullptr;
    QRect box;
    for (qsizetype i = 0; i < rows.size(); ++i) {
        const NoteRow &row = rows.at(i);
        const QRect room = roomAfter(row, view);
        const bool hasRoom = room.width() > 8 * metrics.averageCharWidth();
        if (!row.problem) {
            if (hasRoom && !row.hint.isEmpty() && room.intersects(dirty) && room.center().y() > box.bottom())
                paintHint(painter, room, row.hint);
            if (row.hasCursor && !row.hint.isEmpty() && metrics.horizontalAdvance(row.hint) > room.width())
                cutOff = &row;
            continue;
        }
        box = wrappingBox(metrics, rows, i, view);
        if (!box.isNull())
            paintProblem(painter, box, row.problem->severity, row.problem->message, row.fix);
        else if (hasRoom)
            paintProblem(painter, room, row.problem->severity,
                         metrics.elidedText(row.problem->message.simplified(), Qt::ElideRight,
                                            room.width() - (3 * notePadding)));
        if (box.isNull() &&
            (row.hasCursor || (!cutOff && !hasRoom && row.problem->severity == Severity::Error)))
            cutOff = &row;
    }
    if (cutOff)
        paintAtEdge(painter, *cutOff, view);
}

} // namespace csis::editor
