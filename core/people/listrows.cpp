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

/// What a row has of a person.
struct RowTraits
{
    QString login;
    bool hasSource = false; ///< or anything else that only a person has
    bool isUsualCaption = false;
    bool isRemark = false; ///< it has a number or a colon, or nothing at all, in the place of the login name

    RowTraits(const csv::Row &row, const ListColumns *columns) : hasSource(hasPersonalCell(row))
    {
        static const QRegularExpression number(uR"(\A[\d.,]*\z)"_s);
        static const QRegularExpression remark(uR"((?:\A|\s)\d|:(?:\s|\z)|\A[-=_*`]*\z)"_s);
        const QString line = row.cells.join(u' ').simplified();
        const QStringList words = line.split(u' ');
        const QString text =
            columns ? row.cells.value(columns->byRole.value(ColumnRole::Login).value(0, -1)) : line;
        login = cells::loginIn(columns ? text : words.first());
        isUsualCaption = cells::isUsualCaption(line);
        isRemark = text.contains(remark);
        if (!columns) {
            hasSource |= std::ranges::any_of(words, cells::isPersonal) || line.endsWith(" admin"_L1);
            return;
        }
        // A caption is in the first column, whatever that is used for.
        for (qsizetype i = isUsualCaption ? 1 : 0; i < row.cells.size(); ++i)
            hasSource |=
                columns->isUsed(i) && !columns->has(ColumnRole::Login, i) && !row.cells[i].contains(number);
        if (isLoginName(login) && !cells::isUsualCaption(login))
            isUsualCaption = false;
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

QList<csv::Row> takeCaptions(QList<csv::Row> &rows, const ListColumns *columns)
{
    QList<RowTraits> traits;
    QList<qsizetype> people;
    for (const csv::Row &row : std::as_const(rows)) {
        if (traits.emplaceBack(row, columns).isPerson())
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
        return !row.isPerson() && (row.isUsualCaption || (row.isRemark && !people.isEmpty()) || isSetApart);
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
