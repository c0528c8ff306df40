// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/preview/coderows.h"

#include "widgets/editor/secretchips.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::preview {
namespace {

// A new argument with a longer name moves the equals signs of its neighbors, which does not change them.
QStringList withoutAlignment(QStringList lines)
{
    static const QRegularExpression padding(uR"(\A *\S+\K +(?= = ))"_s);
    return lines.replaceInStrings(padding, QString());
}

QList<CodeRow> unfoldedRows(const Listing &listing)
{
    const QStringList now = QString::fromUtf8(listing.text).split(u'\n');
    const QStringList before = QString::fromUtf8(listing.applied).split(u'\n');
    const QList<Hunk> hunks = listing.applied.isEmpty()
                                  ? QList<Hunk>()
                                  : diffLines(withoutAlignment(before), withoutAlignment(now));
    QList<CodeRow> rows;
    int line = 0;
    const auto addUntil = [&](qsizetype end, LineMark mark) {
        for (; line < end; ++line)
            rows.append({now[line], {line, line}, hunks.isEmpty() ? listing.marks.value(line) : mark});
    };
    for (const Hunk &hunk : hunks) {
        addUntil(hunk.newBegin, LineMark::None);
        for (int old = hunk.oldBegin; old < hunk.oldEnd; ++old)
            rows.append({before[old], {line, line}, LineMark::Removed});
        addUntil(hunk.newEnd, LineMark::Added);
    }
    addUntil(now.size(), LineMark::None);
    return rows;
}

// How much of `rest` goes on a row: up to a space, or else to the end of a part of a name or path.
qsizetype fittingLength(QStringView rest, qsizetype room, qsizetype nextRoom)
{
    const qsizetype space = rest.first(room + 1).lastIndexOf(u' ') + 1;
    const qsizetype wordEnd = rest.indexOf(u' ', space);
    if (!rest.first(space).trimmed().isEmpty() && (wordEnd < 0 ? rest.size() : wordEnd) - space <= nextRoom)
        return space;
    for (qsizetype length = room; length > room / 2; --length) {
        if (" ./(,"_L1.contains(rest[length - 1]))
            return length;
    }
    return rest[room].isLowSurrogate() ? room - 1 : room;
}

} // namespace

QList<CodeRow> codeRows(const Listing &listing, const QSet<QString> &openFolds)
{
    QList<CodeRow> rows;
    for (CodeRow &row : unfoldedRows(listing)) {
        // What was removed just above a fold is not part of it.
        const auto fold = std::ranges::find_if(listing.folds, [&](const Fold &one) {
            return one.lines.contains(row.lines.first) &&
                   (row.mark != LineMark::Removed || row.lines.first > one.lines.first);
        });
        row.fold = fold == listing.folds.end() ? -1 : int(fold - listing.folds.begin());
        if (row.fold < 0 || openFolds.contains(fold->id))
            rows.append(row);
        else if (rows.isEmpty() || rows.last().fold != row.fold)
            rows.append({fold->start + fold->summary, fold->lines, row.mark, row.fold, true});
        else if (rows.last().mark != row.mark)
            rows.last().mark = LineMark::Changed;
    }
    return rows;
}

WrappedLine::WrappedLine(const QString &line, int columns)
{
    constexpr int fewestColumns = 20;
    constexpr int hangingIndent = 4;
    columns = std::max(columns, fewestColumns);
    const qsizetype own =
        std::ranges::find_if_not(line, [](QChar one) { return one == u' '; }) - line.begin();
    const qsizetype indent = std::min<qsizetype>(own + hangingIndent, columns / 2);
    m_break = QChar(QChar::LineSeparator) + QString(indent, u' ');
    QStringView rest(line);
    // An encrypted value is drawn as a short chip, and must stay in one piece for that.
    const bool canBreak = line.size() > columns && editor::chips::chipsIn(line).isEmpty();
    for (qsizetype room = columns; canBreak && rest.size() > room + 1; room = columns - indent) {
        const qsizetype length = fittingLength(rest, room, columns - indent);
        m_text += rest.first(length);
        m_breaks.append(m_text.size());
        m_text += m_break;
        rest = rest.sliced(length);
    }
    m_text += rest;
    for (const char16_t startsParagraph : {u'\r', u'\u2029', u'\ufdd0', u'\ufdd1'})
        m_text.replace(startsParagraph, QChar::ReplacementCharacter);
}

qsizetype WrappedLine::originalColumn(qsizetype column) const
{
    qsizetype added = 0;
    for (const qsizetype at : m_breaks)
        added += std::clamp<qsizetype>(column - at, 0, m_break.size());
    return column - added;
}

qsizetype WrappedLine::wrappedColumn(qsizetype column) const
{
    for (const qsizetype at : m_breaks)
        column += at <= column ? m_break.size() : 0;
    return column;
}

} // namespace csis::preview
