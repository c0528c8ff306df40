// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/preview/codeview.h"
#include "widgets/preview/itemcode.h"

namespace csis::preview {

/// A generated file, with what is known about its changes.
struct Listing
{
    QString path;
    QByteArray text;
    QByteArray applied;        ///< the text before the pending changes; empty if that is not known
    QMap<int, LineMark> marks; ///< by line; used where `applied` shows no difference
    QList<Fold> folds;

    bool operator==(const Listing &) const = default;
};

/// A line of the file, a line that it no longer has, or a closed fold.
struct CodeRow
{
    QString text;
    LineRange lines; ///< for a removed line, the line that follows it
    LineMark mark = LineMark::None;
    int fold = -1; ///< the index of the fold that it is in
    bool isFolded = false;
};

/// `openFolds` has the IDs of the folds whose lines are shown.
QList<CodeRow> codeRows(const Listing &listing, const QSet<QString> &openFolds);

/// A line that is broken to fit a width. Its continuations are indented, which QPlainTextEdit cannot do.
class WrappedLine
{
public:
    WrappedLine(const QString &line, int columns);

    /// One paragraph, with line separators.
    const QString &text() const { return m_text; }
    /// The position in the original line for one in text().
    qsizetype originalColumn(qsizetype column) const;
    /// The reverse.
    qsizetype wrappedColumn(qsizetype column) const;

private:
    QString m_text;
    QString m_break;
    QList<qsizetype> m_breaks; ///< their positions in m_text
};

} // namespace csis::preview
