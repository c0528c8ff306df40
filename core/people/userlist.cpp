// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/people/userlist.h"

#include "core/model/lastday.h"
#include "core/people/listcells.h"
#include "core/people/listrows.h"
#include "core/rules/keyreader.h"
#include "core/secrets/markers.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::people {
namespace {

using rules::KeyAccount;

struct ListText
{
    Q_DECLARE_TR_FUNCTIONS(csis::people::UserList)
};

constexpr qsizetype mostColumns = 1000;

bool startsWithKeyOrAccount(const QString &word)
{
    return rules::looksLikeKey(word) || KeyAccount::siteOf(word);
}

Result<void> readAdminCell(NewUser &user, const QString &cell)
{
    // A spreadsheet saves a boolean in its own language.
    user.isAdmin = u"yes y true x 1 admin ja wahr"_s.split(u' ').contains(cell, Qt::CaseInsensitive);
    if (user.isAdmin || KeyAccount::isPlaceholder(cell) ||
        u"no n false 0 nein falsch"_s.split(u' ').contains(cell, Qt::CaseInsensitive))
        return {};
    return failure(u"users.row"_s, ListText::tr("Write yes or no in the column for administrators."));
}

Result<void> readCell(NewUser &user, ColumnRole role, const QString &cell)
{
    using enum ColumnRole;
    if (role == Admin)
        return readAdminCell(user, cell);
    // Every run would decrypt it, and somebody else's secret could become this person's name.
    if ((role == FirstName || role == LastName) && !secrets::markersIn(cell).isEmpty())
        return failure(u"users.row"_s,
                       ListText::tr("A name looks like an encrypted value. Write the name itself."));
    if (role == FirstName || role == LastName)
        (role == FirstName ? user.firstName : user.lastName) = cell.simplified();
    if ((role != Key && role != GitHub && role != GitLab) || KeyAccount::isPlaceholder(cell))
        return {};
    if (role != Key)
        return user.addAccount(role == GitHub ? KeyAccount::Site::GitHub : KeyAccount::Site::GitLab, cell);
    const auto site = KeyAccount::siteOf(cell);
    return site ? user.addAccount(*site, cell) : user.addKeys(cell);
}

// A quotation mark that is closed in a later row joins the rows, and gives one person the key of another.
Result<void> checkCell(const ListColumns &columns, qsizetype column, const QString &cell)
{
    static const QRegularExpression twoRows(uR"(\A[^\n,;\t]*[,;\t].*\n.*[,;\t])"_s,
                                            QRegularExpression::DotMatchesEverythingOption);
    const bool isName =
        columns.has(ColumnRole::FirstName, column) || columns.has(ColumnRole::LastName, column);
    const bool hasKey = rules::looksLikeKey(cell);
    const bool joinsRows = !columns.withKeys.contains(column) && (isName || hasKey) && cell.contains(u'\n') &&
                           cell.left(largestUserList >> 6).contains(twoRows);
    if (!joinsRows && !(isName && hasKey))
        return {};
    return failure(
        u"users.row"_s,
        ListText::tr("The cell in %1 holds a key or a part of another row. Look for a stray quotation "
                     "mark or a missing cell.")
            .arg(columns.nameOf(column)));
}

Result<void> readTableRow(NewUser &user, const ListColumns &columns, const QStringList &row)
{
    const qsizetype login = columns.byRole.value(ColumnRole::Login).value(0, -1);
    user.name = cells::loginIn(row.value(login));
    for (qsizetype i = 0; i < row.size(); ++i) {
        if (i == login || cells::isEmail(row[i]))
            user.identity.append(row[i].toLower());
    }
    Result<void> result;
    for (qsizetype i = 0; i < row.size() && result; ++i) {
        if (row[i].isEmpty())
            continue;
        if (i >= columns.titles.size())
            return failure(u"users.row"_s,
                           ListText::tr("The row has more cells than the header. Put quotation marks around "
                                        "a cell that contains the separator."));
        result = checkCell(columns, i, row[i]);
        for (const auto &[role, numbers] : columns.byRole.asKeyValueRange()) {
            if (result && numbers.contains(i))
                result = readCell(user, role, row[i]);
        }
    }
    if (!result || user.name.isEmpty() || isLoginName(user.name))
        return result;
    return failure(u"users.row"_s, loginNameFault(user.name) + u' ' +
                                       ListText::tr("The cell in %1 is “%2”.")
                                           .arg(columns.nameOf(login), cells::excerpt(row.value(login))));
}

// In a pasted list, spaces separate too. A key takes the rest of its cell, which is its comment.
QStringList wordsOfRow(const QStringList &row)
{
    static const QRegularExpression word(
        uR"((?:ssh-(?:rsa|dss|ed25519)|ecdsa-sha2-|sk-(?:ssh|ecdsa)-|----)\S* (?s:.*)|(?:git(?:hub|lab): *)?\S+)"_s,
        QRegularExpression::CaseInsensitiveOption);
    QStringList words;
    for (const QString &cell : row) {
        for (const QRegularExpressionMatch &match : word.globalMatch(cell))
            words.append(match.captured());
    }
    return words;
}

Result<void> readLine(NewUser &user, const QStringList &row, QStringList &notes)
{
    static const QRegularExpression keyAndAdmin(uR"((?is).+\sadmin)"_s);
    QStringList words = wordsOfRow(row);
    if (!startsWithKeyOrAccount(words.first())) {
        user.identity.append(words.first().toLower());
        user.name = cells::loginIn(words.takeFirst());
    }
    Result<void> result;
    for (qsizetype i = 0; i < words.size() && result; ++i) {
        const bool isAdmin = words[i].compare("admin"_L1, Qt::CaseInsensitive) == 0;
        if (!isAdmin && !startsWithKeyOrAccount(words[i]))
            return failure(u"users.row"_s,
                           ListText::tr("After the login name, write an SSH public key, github:NAME, "
                                        "gitlab:NAME or admin. Other columns need a header row."));
        result = readCell(user, isAdmin ? ColumnRole::Admin : ColumnRole::Key, words[i]);
    }
    if (!user.isAdmin && words.indexOf(keyAndAdmin) >= 0)
        notes.append(user.about(ListText::tr("After a key, “admin” is only the key's comment. For an "
                                             "administrator, write it before the key.")));
    return result;
}

// `reason` has a %1 for the row's first cell.
void skipRows(UserList &list, const QList<csv::Row> &rows, const QString &reason)
{
    for (const csv::Row &row : rows) {
        QStringList filled = row.cells;
        filled.removeAll(QString());
        list.otherRows.append({.row = row.number,
                               .status = RowResult::Status::Skipped,
                               .remarks = {reason.arg(cells::excerpt(filled.value(0)))}});
    }
}

void rejectRow(UserList &list, int row, const QString &name, const QString &reason)
{
    list.otherRows.append({.row = row, .name = isLoginName(name) ? name : QString(), .remarks = {reason}});
}

// `columns` is null for lines.
void readPeople(UserList &list, QList<csv::Row> rows, const ListColumns *columns)
{
    skipRows(list, takeCaptions(rows, columns), ListText::tr("“%1” is read as a title or a total."));
    for (const csv::Row &row : std::as_const(rows)) {
        NewUser user{.row = row.number};
        const Result<void> result =
            columns ? readTableRow(user, *columns, row.cells) : readLine(user, row.cells, list.notes);
        if (user.name.isEmpty() && !user.accounts.isEmpty())
            user.name = user.accounts.first().name;
        if (result)
            list.users.append(user);
        else
            rejectRow(list, user.row, user.name, result.error().message);
    }
}

UserList readTable(const QList<csv::Row> &rows, qsizetype header, const ColumnChoices &choices)
{
    const QStringList titles = rows.value(header).cells;
    QList<csv::Row> body = rows.sliced(header + 1);
    // A list that was put together from several files has the header of each.
    QList<csv::Row> repeated = body;
    const auto isHeader = [&](const csv::Row &row) { return row.cells == titles; };
    repeated.removeIf(std::not_fn(isHeader));
    body.removeIf(isHeader);
    removeIdMarks(body);
    const QList<csv::Row> testStudents = takeTestStudents(body, titles);
    const ListColumns columns = ListColumns::choose(titles, body, choices);
    UserList list{.problem = columns.problem, .columns = columns};
    if (!list.problem.isEmpty())
        return list;
    list.notes = columns.describe();
    for (const csv::Row &row : rows.first(std::max<qsizetype>(header, 0))) {
        if (isMisplacedPerson(row, columns))
            rejectRow(list, row.number,
                      cells::loginIn(row.cells.value(columns.byRole.value(ColumnRole::Login).first())),
                      ListText::tr("This row is above the header. Move the header to the top."));
        else
            skipRows(list, {row}, ListText::tr("“%1” is above the header."));
    }
    skipRows(list, repeated, ListText::tr("“%1” repeats the header."));
    skipRows(list, testStudents, ListText::tr("“%1” is the test student of Canvas."));
    readPeople(list, body, &columns);
    return list;
}

UserList readRows(const QList<csv::Row> &rows, const ColumnChoices &choices)
{
    UserList lines;
    readPeople(lines, rows, nullptr);
    const qsizetype badLines = lines.problems().size();
    const qsizetype header = findHeader(rows, choices);
    // Where every line is a person, one whose name is like a title is a person too.
    const bool isHeaderAPerson = choices.isEmpty() && badLines == 0 &&
                                 !(header == 0 && isListedHeader(rows.first())) && !lines.users.isEmpty() &&
                                 rows.value(header).number >= lines.users.first().row;
    if (rows.isEmpty() || isHeaderAPerson)
        return lines;
    const bool isBareTable = badLines * 2 > rows.size() && rows.first().cells.size() > 1 &&
                             std::ranges::any_of(rows.first().cells, cells::isPersonal);
    return header >= 0 || isBareTable || !choices.isEmpty() ? readTable(rows, header, choices) : lines;
}

QStringList sentencesOf(const QList<RowResult> &rows, RowResult::Status status)
{
    QStringList sentences;
    for (const RowResult &row : rows) {
        if (row.status == status)
            sentences.append(row.sentence());
    }
    return sentences;
}

} // namespace

QString NewUser::id() const
{
    QStringList sources = keys;
    for (const KeyAccount &account : accounts)
        sources.append(KeyAccount::siteName(account.site) + u':' + account.name.toLower());
    sources.sort();
    // With the same keys, it is the same person however they have written their name.
    const QStringList parts =
        sources.isEmpty() ? identity + QStringList{firstName.toLower(), lastName.toLower()} : sources;
    return (QStringList{name.toLower(), QString::number(int(isAdmin))} + parts).join(u'\n');
}

Result<void> NewUser::addKeys(const QString &text)
{
    return rules::readPublicKeys(text).transform([this](const QStringList &read) { keys += read; });
}

Result<void> NewUser::addAccount(KeyAccount::Site site, const QString &text)
{
    return KeyAccount::on(site, text).transform([this](const KeyAccount &account) {
        accounts.append(account);
    });
}

QString NewUser::about(const QString &sentence) const
{
    return aboutRow(row, name, sentence);
}

QStringList UserList::problems() const
{
    return problem.isEmpty() ? sentencesOf(otherRows, RowResult::Status::Bad) : QStringList{problem};
}

QStringList UserList::skipped() const
{
    return sentencesOf(otherRows, RowResult::Status::Skipped);
}

void UserList::setLastDay(QDate day)
{
    for (NewUser &user : users)
        user.until = day;
}

UserList readUserList(const QString &text)
{
    return readUserListAs(text, {});
}

UserList readUserListAs(const QString &text, const ColumnChoices &choices)
{
    constexpr qsizetype mostOtherRows = 50;
    const auto rejected = [](const QString &problem) { return UserList{.problem = problem}; };
    const QString tooLong =
        ListText::tr("A list can have %1 people and 1 MiB at most. Split it.").arg(mostListedUsers);
    if (text.size() > largestUserList)
        return rejected(tooLong);
    if (const qsizetype at = rules::indexOfPrivateKey(text); at >= 0)
        return rejected(
            ListText::tr("Line %1 has a private key, which must stay secret. Use the file that ends in .pub.")
                .arg(text.first(at).count(u'\n') + 1));
    QList<csv::Row> comments;
    Result<QList<csv::Row>> rows = csv::read(cells::printable(text), &comments);
    if (!rows)
        return rejected(rows.error().message);
    if (rows->size() > mostListedUsers + mostOtherRows)
        return rejected(tooLong);
    for (const csv::Row &row : std::as_const(*rows)) {
        if (row.cells.size() > mostColumns)
            return rejected(
                ListText::tr("A list can have %1 columns at most. Delete those that are not needed.")
                    .arg(mostColumns));
    }

    UserList list = readRows(*rows, choices);
    if (list.users.size() + list.problems().size() > mostListedUsers)
        return rejected(tooLong);
    if (list.problem.isEmpty())
        skipRows(list, comments, ListText::tr("“%1” is a comment."));
    std::ranges::stable_sort(list.otherRows, {}, &RowResult::row);
    return list;
}

Result<QDate> readLastDay(const QString &text, const QDateTime &now)
{
    return model::LastDay::parse(text).and_then([&](QDate day) -> Result<QDate> {
        if (!day.isValid() && !text.trimmed().isEmpty())
            return failure(
                u"user.until"_s,
                ListText::tr("Write a date such as 2027-06-30. Without one, nobody's last day changes."));
        if (model::LastDay::isOver(day, now))
            return failure(
                u"user.until"_s,
                ListText::tr("The last day is in the past, so nobody could log in. Check the year."));
        return day;
    });
}

bool isLoginName(const QString &name)
{
    static const QRegularExpression valid(uR"(\A[A-Za-z_][\w.-]{0,31}\z)"_s);
    return valid.match(name).hasMatch();
}

QString loginNameFault(const QString &name)
{
    if (name.isEmpty())
        return ListText::tr("The login name is missing.");
    return isLoginName(name)
               ? QString()
               : ListText::tr("A login name begins with a letter, and has up to 32 letters, digits, dots, "
                              "hyphens and underscores, without accents.");
}

} // namespace csis::people
