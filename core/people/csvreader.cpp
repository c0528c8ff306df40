// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/people/csvreader.h"

#include "core/base/encoding.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::csv {
namespace {

struct CsvText
{
    Q_DECLARE_TR_FUNCTIONS(csis::csv)
};

QChar separatorOf(const QString &text)
{
    static const QRegularExpression skipped(uR"("[^"]*"|^# .*)"_s, QRegularExpression::MultilineOption);
    const QString bare = QString(text).remove(skipped);
    const QList<QStringView> lines = QStringView(bare).split(u'\n');
    const auto use = [&](QChar separator) {
        const auto rows =
            std::ranges::count_if(lines, [&](QStringView line) { return line.contains(separator); });
        return std::tuple(rows, rows > 0 && separator == u'\t', bare.count(separator));
    };
    return std::ranges::max({QChar(u','), QChar(u';'), QChar(u'\t')}, {}, use);
}

/// Takes a text apart from its start.
class CellReader
{
public:
    CellReader(QStringView text, QChar separator) : m_rest(text), m_separator(separator) {}

    bool atEnd() const { return m_rest.isEmpty(); }

    /// Empty unless the next line is a comment.
    QString readComment()
    {
        if (!m_rest.startsWith("# "_L1))
            return {};
        const QString line = takeUntil(u'\n');
        skip(u'\n');
        return line;
    }

    /// Nothing if a quote is not closed.
    std::optional<QStringList> readRow()
    {
        QStringList cells;
        for (bool hasMore = true; hasMore; hasMore = skip(m_separator)) {
            while (skip(u' '))
                continue;
            const std::optional<QString> quoted = skip(u'"') ? takeQuoted() : QString();
            if (!quoted)
                return std::nullopt;
            cells.append(QString(*quoted + takeUntil(m_separator)).trimmed());
        }
        skip(u'\n');
        return cells;
    }

private:
    bool skip(QChar wanted)
    {
        const bool isThere = m_rest.startsWith(wanted);
        m_rest = m_rest.mid(isThere ? 1 : 0);
        return isThere;
    }

    // It stops at the end of the line too.
    QString takeUntil(QChar end)
    {
        const auto *const found =
            std::ranges::find_if(m_rest, [end](QChar one) { return one == end || one == u'\n'; });
        const QStringView taken = m_rest.first(found - m_rest.begin());
        m_rest = m_rest.sliced(taken.size());
        return taken.toString();
    }

    std::optional<QString> takeQuoted()
    {
        QString text;
        for (qsizetype end = m_rest.indexOf(u'"'); end >= 0; end = m_rest.indexOf(u'"')) {
            text += m_rest.first(end);
            m_rest = m_rest.sliced(end + 1);
            if (!skip(u'"'))
                return text;
            text += u'"';
        }
        return std::nullopt;
    }

    QStringView m_rest;
    QChar m_separator;
};

} // namespace

Result<QString> decode(const QByteArray &bytes)
{
    if (bytes.startsWith("PK\x03\x04") || bytes.startsWith("\xD0\xCF\x11\xE0"))
        return failure(u"csv.binary"_s,
                       CsvText::tr("This is a workbook, such as an .xlsx file, and not text. Open it in the "
                                   "spreadsheet, choose File > Save As, and save it as \"CSV UTF-8\"."));
    return decodeText(bytes).transform_error([](Error error) {
        error.message += u' ' + CsvText::tr("In Excel, choose File > Save As, and then \"CSV UTF-8\".");
        return error;
    });
}

Result<QList<Row>> read(const QString &text, QList<Row> *comments)
{
    // Excel takes the separator from such a line, and does not show it.
    static const QRegularExpression hint(uR"(\Asep=(.)\n)"_s);
    QString lines = QString(text).replace("\r\n"_L1, "\n"_L1).replace(u'\r', u'\n');
    const QString hinted = hint.match(lines).captured(1);
    lines.remove(hint);

    CellReader reader(lines, hinted.isEmpty() ? separatorOf(lines) : hinted.front());
    QList<Row> rows;
    for (int number = 1; !reader.atEnd(); ++number) {
        if (const QString comment = reader.readComment(); !comment.isEmpty()) {
            if (comments)
                comments->append({number, {comment}});
            continue;
        }
        const std::optional<QStringList> cells = reader.readRow();
        if (!cells)
            return failure(
                u"csv.quote"_s,
                CsvText::tr("Row %1: A quotation mark is not closed. Close it, or remove it.").arg(number));
        if (!std::ranges::all_of(*cells, &QString::isEmpty))
            rows.append({number, *cells});
    }
    return rows;
}

} // namespace csis::csv
