// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/people/listrows.h"

#include "core/people/listcells.h"
#include "core/people/userlist.h"
#include "core/rules/keyreader.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::people {
namespace {

constexpr qsizetype mostRowsAboveHeader = 30;

bool hasPersonalCell(const csv::Row &row)
{
    return std::ranges::any_of(row.cells, cells::isPersonal);
}

// The column in which most rows have a key, an account or an email address, or -1.
qsizetype mostPersonalColumn(const QList<csv::Row> &rows)
{
    QMap<qsizetype, int> counts;
    for (const csv::Row &row : rows) {
        for (qsizetype i = 0; i < row.cells.size(); ++i) {
            if (cells::isPersonal(row.cells[i]))
                ++counts[i];
        }
    }
    return counts.isEmpty() ? -1 : std::ranges::max_element(counts).key();
}

// Without a known title, a header is a row that does not look like a person's.
bool mayBeUnknownHeader(const csv::Row &row, bool hasPersonalColumn)
{
    return row.cells.size() - row.cells.count(QString()) > 1 &&
           std::ranges::none_of(row.cells, [&](const QString &cell) {
               const bool hasDigit = std::ranges::any_of(cell, [](QChar one) { return one.isDigit(); });
               return cell == cell.toLower() && isLoginName(cell) && (hasDigit || !hasPersonalColumn);
           });
}

/// How likely a row is the header. The members are in the order of their importance.
struct HeaderRank
{
    bool hasChosenTitle = false;
    qsizetype listedTitles = 0;
    qsizetype likelyTitles = 0; ///< only counted where no title is listed
    qsizetype width = 0;
    bool followsGap = false;

    HeaderRank() = default;
    HeaderRank(const csv::Row &row, const ColumnChoices &choices)
    {
        for (const QString &cell : row.cells) {
            const auto names = [&](const QStringList &chosen) {
                return chosen.contains(cell, Qt::CaseInsensitive);
            };
            hasChosenTitle |= cell.toInt() == 0 && std::ranges::any_of(choices, names);
            listedTitles += ListColumns::isListedTitle(cell) ? 1 : 0;
            likelyTitles += ListColumns::isLikelyTitle(cell) ? 1 : 0;
            width += cell.isEmpty() ? 0 : 1;
        }
        if (listedTitles > 0)
            likelyTitles = 0;
    }

    bool hasKnownTitle() const { return hasChosenTitle || listedTitles + likelyTitles > 0; }
    friend auto operator<=>(const HeaderRank &, const HeaderRank &) = default;
};

bool isNumberCell(const QString &cell)
{
    static const QRegularExpression number(uR"(\A[\d.,]*\z)"_s);
    return cell.contains(number);
}

// Canvas writes "(read only)" in the row of the points.
bool isTextCell(const QString &cell)
{
    return !isNumberCell(cell) && !cell.startsWith(u'(');
}

// The columns in which most rows have text.
QList<qsizetype> textColumnsOf(const QList<csv::Row> &rows, const ListColumns &columns)
{
    QList<qsizetype> found;
    for (qsizetype i = 0; i < columns.titles.size(); ++i) {
        const auto hasText = [i](const csv::Row &row) { return isTextCell(row.cells.value(i)); };
        if (std::ranges::count_if(rows, hasText) * 2 > rows.size())
            found.append(i);
    }
    return found;
}

/// What a row has of a person.
struct RowTraits
{
    QString login;
    bool hasSource = false; ///< or anything else that only a person has
    bool isUsualCaption = false;
    bool isRemark = false; ///< it has a number or a colon, or nothing at all, in the place of the login name
    bool hasUsualShape = false; ///< so it is a person's, even if the login name is not valid

    RowTraits(const csv::Row &row, const ListColumns *columns, const QList<qsizetype> &textColumns)
        : hasSource(hasPersonalCell(row))
    {
        static const QRegularExpression identifier(uR"(\A(?:\d+\p{L}[\w.-]*|\d{5,})\z)"_s);
        static const QRegularExpression remark(uR"((?:\A|\s)\d|:(?:\s|\z)|\A[-=_*`]*\z)"_s);
        const QString line = row.cells.join(u' ').simplified();
        const QStringList words = line.split(u' ');
        const QString text =
            columns ? row.cells.value(columns->byRole.value(ColumnRole::Login).value(0, -1)) : line;
        login = cells::loginIn(columns ? text : words.first());
        isUsualCaption = cells::isUsualCaption(line);
        isRemark = text.contains(remark);
        hasUsualShape = text.contains(identifier) && !isUsualCaption;
        if (!columns) {
            hasSource |= std::ranges::any_of(words, cells::isPersonal) || line.endsWith(" admin"_L1);
            return;
        }
        // A caption is in the first column, whatever that is used for.
        for (qsizetype i = isUsualCaption ? 1 : 0; i < row.cells.size(); ++i)
            hasSource |=
                columns->isUsed(i) && !columns->has(ColumnRole::Login, i) && !isNumberCell(row.cells[i]);
        if (isLoginName(login) && !cells::isUsualCaption(login))
            isUsualCaption = false;
        const auto texts =
            std::ranges::count_if(textColumns, [&](qsizetype i) { return isTextCell(row.cells.value(i)); });
        // Someone's surname can be a word such as "Class".
        const bool mayBePerson = !isUsualCaption || (texts > 2 && texts == textColumns.size());
        hasUsualShape |= mayBePerson && texts > 1 && texts * 2 > textColumns.size();
    }

    bool isPerson() const
    {
        return hasSource || (cells::isTypicalLogin(login) && login == login.toLower() && !isUsualCaption);
    }
};

} // namespace

bool isListedHeader(const csv::Row &row)
{
    return !hasPersonalCell(row) && std::ranges::any_of(row.cells, ListColumns::isListedTitle);
}

qsizetype findHeader(const QList<csv::Row> &rows, const ColumnChoices &choices)
{
    const qsizetype personal = mostPersonalColumn(rows);
    qsizetype header = -1;
    HeaderRank best;
    bool isBelowPerson = false;
    for (qsizetype i = 0; i < std::min(rows.size(), mostRowsAboveHeader); ++i) {
        const csv::Row &row = rows[i];
        // One row with an email address can be about the teacher.
        if (std::ranges::any_of(row.cells, rules::looksLikeKey) ||
            (hasPersonalCell(row) && std::exchange(isBelowPerson, true)))
            break;
        HeaderRank rank(row, choices);
        const bool followsGap = i > 0 && row.number > rows[i - 1].number + 1;
        const bool coversTable = personal < 0 || !row.cells.value(personal).isEmpty();
        const bool isCandidate = rank.hasChosenTitle || rank.listedTitles > 0 ||
                                 (coversTable && rank.likelyTitles > 1) ||
                                 (coversTable && (!isBelowPerson || (followsGap && header < 0)) &&
                                  (rank.likelyTitles > 0 || mayBeUnknownHeader(row, personal >= 0)));
        rank.followsGap = followsGap && !rank.hasKnownTitle();
        if (isCandidate && !hasPersonalCell(row) && rank > best) {
            header = i;
            best = rank;
        }
    }
    return header;
}

void removeIdMarks(QList<csv::Row> &rows)
{
    // The last column of the export has only that mark, and its title depends on the language.
    const bool hasEndMarks =
        std::ranges::count_if(
            rows, [](const csv::Row &row) { return row.cells.size() > 1 && row.cells.last() == "#"_L1; }) *
            2 >
        rows.size();
    QMap<qsizetype, qsizetype> marks;
    for (const csv::Row &row : std::as_const(rows)) {
        for (qsizetype i = 0; i < row.cells.size(); ++i)
            marks[i] += row.cells[i].startsWith(u'#') ? 1 : 0;
    }
    for (csv::Row &row : rows) {
        for (qsizetype i = 0; i < row.cells.size(); ++i) {
            QString &cell = row.cells[i];
            const bool isMarked = hasEndMarks || (rows.size() > 1 && marks[i] == rows.size());
            if (isMarked && cell.startsWith(u'#') && !cell.startsWith("# "_L1))
                cell.remove(0, 1);
        }
    }
}

QList<csv::Row> takeTestStudents(QList<csv::Row> &rows, const QStringList &header)
{
    static const QRegularExpression generated(uR"(\A[0-9a-f]{24,}\z)"_s);
    static const QRegularExpression name(uR"((?i)\A(?:student, test|test,? student)\z)"_s);
    const qsizetype login = header.indexOf("SIS Login ID"_L1);
    const qsizetype id = header.indexOf("SIS User ID"_L1);
    const bool haveOthersAnId =
        std::ranges::any_of(rows, [id](const csv::Row &row) { return !row.cells.value(id).isEmpty(); });
    const auto isPerson = [&](const csv::Row &row) {
        // Its name depends on the language of the course.
        return !(row.cells.indexOf(name) >= 0 && row.cells.indexOf(generated) >= 0) &&
               !(haveOthersAnId && row.cells.value(id).isEmpty() &&
                 row.cells.value(login).contains(generated));
    };
    QList<csv::Row> taken = rows;
    taken.removeIf(isPerson);
    rows.removeIf(std::not_fn(isPerson));
    return taken;
}

bool isMisplacedPerson(const csv::Row &row, const ListColumns &columns)
{
    const qsizetype filled = row.cells.size() - row.cells.count(QString());
    const QString login = row.cells.value(columns.byRole.value(ColumnRole::Login).value(0, -1));
    return filled > 2 && filled * 2 > columns.titles.size() && cells::isTypicalLogin(cells::loginIn(login));
}

QList<csv::Row> takeCaptions(QList<csv::Row> &rows, const ListColumns *columns)
{
    const QList<qsizetype> textColumns = columns ? textColumnsOf(rows, *columns) : QList<qsizetype>();
    QList<RowTraits> traits;
    QList<qsizetype> people;
    for (const csv::Row &row : std::as_const(rows)) {
        if (traits.emplaceBack(row, columns, textColumns).isPerson())
            people.append(traits.size() - 1);
    }
    // Among logins in lowercase, a capitalized word that is set apart is a caption in any language.
    const bool isLowercase = !people.isEmpty() && std::ranges::all_of(people, [&](qsizetype i) {
        return traits[i].login == traits[i].login.toLower();
    });
    const bool haveAllSources = std::ranges::all_of(people, [&](qsizetype i) { return traits[i].hasSource; });
    int spacing = std::numeric_limits<int>::max(); // some lists have an empty line after each person
    for (qsizetype i = 1; i < rows.size(); ++i)
        spacing = std::min(spacing, rows[i].number - rows[i - 1].number);
    const auto isCaption = [&](qsizetype i, qsizetype nearestPerson) {
        const RowTraits &row = traits[i];
        const bool isSetApart = isLowercase && (std::abs(rows[i].number - rows[nearestPerson].number) >
                                                    spacing * std::abs(i - nearestPerson) ||
                                                (!columns && i < nearestPerson && haveAllSources));
        return !row.isPerson() && !row.hasUsualShape &&
               (row.isUsualCaption || (row.isRemark && !people.isEmpty()) || isSetApart);
    };
    qsizetype first = 0;
    qsizetype end = rows.size();
    while (first < end && isCaption(first, people.value(0)))
        ++first;
    while (first < end && isCaption(end - 1, people.value(people.size() - 1)))
        --end;
    const QList<csv::Row> captions = rows.first(first) + rows.sliced(end);
    rows = rows.sliced(first, end - first);
    return captions;
}

} // namespace csis::people
