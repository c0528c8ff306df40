// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/preview/listingview.h"

#include "widgets/look/look.h"

#include <QMimeData>
#include <QScrollBar>
#include <QTextBlock>

using namespace Qt::StringLiterals;

namespace csis::preview {
namespace {

QChar signOf(const CodeRow &row, const QList<Fold> &folds)
{
    if (row.fold >= 0 && row.lines.first == folds[row.fold].lines.first)
        return row.isFolded ? u'▸' : u'▾';
    return row.mark == LineMark::Added ? u'+' : row.mark == LineMark::Removed ? u'−' : u' ';
}

} // namespace

ListingView::ListingView()
{
    setLineWrapMode(WidgetWidth); // for characters that are wider than a column
    setAccessibleDescription(
        tr("Space opens or closes folded lines. Enter shows a line's source in the YAML."));
    gutter()->installEventFilter(this);
    connect(this, &CodeView::lineChosen, this, &ListingView::choose);
    connect(&look::Look::instance(), &look::Look::changed, this, &ListingView::styleSummaries);
    const auto styleWhenFilled = [this] {
        if (isFilled() && extraSelections().size() < std::ranges::count(m_rows, true, &CodeRow::isFolded))
            styleSummaries();
    };
    connect(this, &CodeView::blockCountChanged, this, styleWhenFilled, Qt::QueuedConnection);
}

void ListingView::setListing(const Listing &listing, const LineRange &focus)
{
    if (listing == m_listing && focus == m_focus)
        return;
    const bool isOtherFile = listing.path != m_listing.path;
    const bool hasMoved = isOtherFile || focus.first != m_focus.first;
    m_isOpen.removeIf(
        [&](std::pair<const QString &, bool &> fold) { return isOtherFile || (hasMoved && !fold.second); });
    m_listing = listing;
    m_focus = focus;
    showRows(hasMoved);
}

void ListingView::showRows(bool scrollsToFocus)
{
    QSet<QString> open;
    for (const Fold &fold : std::as_const(m_listing.folds)) {
        if (m_isOpen.value(fold.id, fold.lines.contains(m_focus.first)))
            open.insert(fold.id);
    }
    m_rows = codeRows(m_listing, open);
    QStringList texts;
    QList<LineMark> marks;
    QList<int> numbers;
    QString signs;
    LineRange marked;
    for (const CodeRow &row : std::as_const(m_rows)) {
        const bool isInFile = row.mark != LineMark::Removed;
        if (isInFile && row.lines.last >= m_focus.first && row.lines.first <= m_focus.last)
            marked = {marked.isEmpty() ? int(texts.size()) : marked.first, int(texts.size())};
        texts.append(WrappedLine(row.text, m_columns).text());
        marks.append(row.mark);
        numbers.append(isInFile ? row.lines.first + 1 : 0);
        signs.append(signOf(row, m_listing.folds));
    }
    setCode(m_listing.path, texts.join(u'\n'));
    setMarks(marks, true);
    setLineNumbers(numbers, signs);
    setMarked(marked.first, marked.last, scrollsToFocus);
    styleSummaries();
}

void ListingView::styleSummaries()
{
    QTextCharFormat format;
    format.setForeground(look::Look::instance().colour(look::Role::Muted));
    format.setBackground(look::Look::instance().softGround(look::Role::Muted));
    QList<QTextEdit::ExtraSelection> summaries;
    const int arrived = isFilled() ? blockCount() : blockCount() - 1; // a long text comes in slices
    for (int row = 0; row < std::min(int(m_rows.size()), arrived); ++row) {
        if (!m_rows[row].isFolded)
            continue;
        QTextCursor cursor(document()->findBlockByNumber(row));
        const qsizetype start = WrappedLine(m_rows[row].text, m_columns)
                                    .wrappedColumn(m_listing.folds[m_rows[row].fold].start.size());
        cursor.setPosition(cursor.position() + int(start));
        cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
        summaries.append({cursor, format});
    }
    setExtraSelections(summaries);
}

// The scroll bar always counts, so that the lines do not wrap again when it appears.
void ListingView::fitWidth()
{
    const double room = width() - gutterWidth() - verticalScrollBar()->sizeHint().width() -
                        (2 * document()->documentMargin());
    const int columns = int(room / std::max(1.0, QFontMetricsF(font()).horizontalAdvance(u'x'))) - 1;
    // Not at once: showing the rows can itself change the width of the gutter.
    QMetaObject::invokeMethod(
        this,
        [this, columns] {
            if (std::exchange(m_columns, columns) != columns)
                showRows(true);
        },
        Qt::QueuedConnection);
}

void ListingView::choose(int row)
{
    const CodeRow chosen = m_rows.value(row);
    if (chosen.isFolded) {
        toggleFold(row);
        return;
    }
    if (chosen.fold >= 0) // it must not close under the pointer when the focus moves
        m_isOpen.insert(m_listing.folds[chosen.fold].id, true);
    Q_EMIT fileLineChosen(chosen.lines.first);
}

void ListingView::toggleFold(int row)
{
    const CodeRow chosen = m_rows.value(row);
    if (chosen.fold < 0)
        return;
    m_isOpen.insert(m_listing.folds[chosen.fold].id, chosen.isFolded);
    showRows(false);
    const auto first = std::ranges::find(m_rows, chosen.fold, &CodeRow::fold);
    if (const QTextBlock block = document()->findBlockByNumber(int(first - m_rows.begin())); block.isValid())
        setTextCursor(QTextCursor(block));
}

qsizetype ListingView::filePosition(const QStringList &lines, int position) const
{
    const QTextBlock block = document()->findBlock(position);
    const CodeRow row = m_rows.value(block.blockNumber());
    const auto startOf = [&](int line) { return line <= 0 ? 0 : lines.mid(0, line).join(u'\n').size() + 1; };
    if (row.mark == LineMark::Removed)
        return startOf(row.lines.first);
    const qsizetype column = WrappedLine(row.text, m_columns).originalColumn(position - block.position());
    return row.isFolded && column > m_listing.folds[row.fold].start.size()
               ? startOf(row.lines.last + 1) - 1
               : startOf(row.lines.first) + column;
}

QMimeData *ListingView::createMimeDataFromSelection() const
{
    const QString text = QString::fromUtf8(m_listing.text);
    const QStringList lines = text.split(u'\n');
    const qsizetype start = filePosition(lines, textCursor().selectionStart());
    const QString selected = text.mid(start, filePosition(lines, textCursor().selectionEnd()) - start);
    if (selected.isEmpty()) // only an old line is selected
        return CodeView::createMimeDataFromSelection();
    auto *copied = new QMimeData;
    copied->setText(selected);
    return copied;
}

bool ListingView::eventFilter(QObject *watched, QEvent *event)
{
    if (watched != gutter() ||
        (event->type() != QEvent::MouseButtonPress && event->type() != QEvent::MouseButtonDblClick))
        return CodeView::eventFilter(watched, event);
    toggleFold(cursorForPosition({0, static_cast<QMouseEvent *>(event)->pos().y()}).blockNumber());
    return true;
}

void ListingView::changeEvent(QEvent *event)
{
    CodeView::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        fitWidth();
}

void ListingView::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Space)
        toggleFold(textCursor().blockNumber());
    else
        CodeView::keyPressEvent(event);
}

void ListingView::resizeEvent(QResizeEvent *event)
{
    CodeView::resizeEvent(event);
    fitWidth();
}

} // namespace csis::preview

#include "moc_listingview.cpp"
