// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/userlist.h"

#include "core/base/csv.h"
#include "core/rules/keyreader.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

using rules::KeyAccount;

struct ListText
{
    Q_DECLARE_TR_FUNCTIONS(csis::operations::UserList)
};

enum class Column { Ignored, Login, Name, Key, GitHub, GitLab, Admin, FirstName, LastName };

Column columnTitled(const QString &title)
{
    using enum Column;
    static const QRegularExpression separators(uR"([\s_-])"_s);
    static const QList<std::pair<QRegularExpression, Column>> titles = [] {
        QList<std::pair<QRegularExpression, Column>> all;
        for (const auto &[pattern, column] : {std::pair(u"(login|user)(name)?"_s, Login),
                                              {u"name"_s, Name},
                                              {u"(ssh)?(public)?(ssh)?keys?\\d?"_s, Key},
                                              {u"github(user)?(name)?"_s, GitHub},
                                              {u"gitlab(user)?(name)?"_s, GitLab},
                                              {u"admin(istrator)?|sudo"_s, Admin},
                                              {u"(first|given)name"_s, FirstName},
                                              {u"(last|family|sur)name"_s, LastName}})
            all.append({QRegularExpression(QRegularExpression::anchoredPattern(pattern)), column});
        return all;
    }();
    const QString bare = title.toLower().remove(separators);
    const auto found =
        std::ranges::find_if(titles, [&](const auto &one) { return one.first.match(bare).hasMatch(); });
    return found == titles.end() ? Ignored : found->second;
}

bool holdsKey(const QString &cell)
{
    return cell.contains(" AAAA"_L1) || cell.contains("PRIVATE KEY"_L1) || cell.startsWith("ssh-"_L1);
}

// Empty if the row is no header. Beside a column of login names, "name" is the person's full name.
QList<Column> headerOf(const csv::Row &row)
{
    QList<Column> columns;
    for (const QString &cell : row.cells) {
        if (columns.emplace_back(columnTitled(cell)) == Column::Ignored &&
            (holdsKey(cell) || KeyAccount::siteOf(cell)))
            return {};
    }
    std::ranges::replace(columns, Column::Name,
                         columns.contains(Column::Login) ? Column::Ignored : Column::Login);
    const auto identifies = [](Column one) { return one > Column::Ignored && one < Column::Admin; };
    return std::ranges::any_of(columns, identifies) ? columns : QList<Column>();
}

Result<void> readAdminCell(NewUser &user, const QString &cell)
{
    // A spreadsheet saves a boolean in its own language.
    user.isAdmin = u"yes y true x 1 admin ja wahr"_s.split(u' ').contains(cell, Qt::CaseInsensitive);
    if (user.isAdmin || u"no n false 0 nein falsch"_s.split(u' ').contains(cell, Qt::CaseInsensitive))
        return {};
    return failure(u"users.row"_s, ListText::tr("Write yes or no in the column for administrators."));
}

Result<void> readCell(NewUser &user, Column column, const QString &cell)
{
    switch (column) {
    case Column::Key:
        if (const auto site = KeyAccount::siteOf(cell))
            return user.addAccount(*site, cell);
        return user.addKeys(cell);
    case Column::GitHub:
        return user.addAccount(KeyAccount::Site::GitHub, cell);
    case Column::GitLab:
        return user.addAccount(KeyAccount::Site::GitLab, cell);
    case Column::Admin:
        return readAdminCell(user, cell);
    case Column::FirstName:
        user.firstName = cell.simplified();
        break;
    case Column::LastName:
        user.lastName = cell.simplified();
        break;
    default:
        break;
    }
    return {};
}

Result<void> readTitledRow(NewUser &user, const QList<Column> &columns, const QStringList &cells)
{
    user.name = cells.value(columns.indexOf(Column::Login));
    Result<void> result;
    for (qsizetype i = 0; i < cells.size() && result; ++i) {
        if (cells[i].isEmpty())
            continue;
        if (i >= columns.size())
            return failure(u"users.row"_s,
                           ListText::tr("The row has more cells than the header. Put quotation marks around "
                                        "a cell that contains the separator."));
        result = readCell(user, columns[i], cells[i]);
    }
    return result;
}

// In a pasted list, spaces separate too. A key takes the rest of its cell, which is its comment.
QStringList wordsOfRow(const QStringList &cells)
{
    static const QRegularExpression word(uR"((?:ssh-|ecdsa-|sk-|-----)\S+ .*|(?:git(?:hub|lab): *)?\S+)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    QStringList words;
    for (const QString &cell : cells) {
        for (const QRegularExpressionMatch &match : word.globalMatch(cell))
            words.append(match.captured());
    }
    return words;
}

Result<void> readUntitledRow(NewUser &user, const QStringList &cells)
{
    QStringList words = wordsOfRow(cells);
    if (!holdsKey(words.first()) && !KeyAccount::siteOf(words.first()))
        user.name = words.takeFirst();
    Result<void> result;
    for (qsizetype i = 0; i < words.size() && result; ++i) {
        const bool isAdmin = words[i].compare("admin"_L1, Qt::CaseInsensitive) == 0;
        if (!isAdmin && !holdsKey(words[i]) && !KeyAccount::siteOf(words[i]))
            return failure(u"users.row"_s,
                           ListText::tr("After the login name, write an SSH public key, github:NAME, "
                                        "gitlab:NAME or admin. Other columns need a header row."));
        result = readCell(user, isAdmin ? Column::Admin : Column::Key, words[i]);
    }
    return result;
}

} // namespace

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

// A cell that is no name could be anything, such as a part of a private key.
QString NewUser::about(const QString &sentence) const
{
    if (row == 0)
        return sentence;
    return loginNameFault(name).isEmpty()
               ? ListText::tr("Row %1 (%2): %3").arg(QString::number(row), name, sentence)
               : ListText::tr("Row %1: %2").arg(QString::number(row), sentence);
}

QList<KeyAccount> UserList::accounts() const
{
    QList<KeyAccount> all;
    for (const NewUser &user : users)
        all += user.accounts;
    return all;
}

UserList readUserList(const QString &text)
{
    const auto rejected = [](const QString &problem) { return UserList{.problems = {problem}}; };
    const QString tooLong =
        ListText::tr("A list can have %1 people and 1 MiB at most. Split it.").arg(mostListedUsers);
    if (text.size() > largestUserList)
        return rejected(tooLong);
    if (text.contains("PRIVATE KEY"_L1))
        return rejected(
            ListText::tr("Line %1 has a private key, which must stay secret. Use the file that ends in .pub.")
                .arg(text.first(text.indexOf("PRIVATE KEY"_L1)).count(u'\n') + 1));
    Result<QList<csv::Row>> rows = csv::read(text);
    if (!rows)
        return rejected(rows.error().message);

    UserList list;
    const QList<Column> columns = headerOf(rows->value(0));
    const QStringList titles = columns.isEmpty() ? QStringList() : rows->takeFirst().cells;
    for (qsizetype i = 0; i < titles.size(); ++i) {
        if (columns[i] == Column::Ignored && !titles[i].isEmpty())
            list.ignoredColumns.append(titles[i]);
    }
    if (rows->size() > mostListedUsers)
        return rejected(tooLong);
    for (const csv::Row &row : std::as_const(*rows)) {
        NewUser user{.row = row.number};
        const Result<void> read =
            columns.isEmpty() ? readUntitledRow(user, row.cells) : readTitledRow(user, columns, row.cells);
        if (user.name.isEmpty() && !user.accounts.isEmpty())
            user.name = user.accounts.first().name;
        if (read)
            list.users.append(user);
        else
            list.problems.append(user.about(read.error().message));
    }
    return list;
}

QString loginNameFault(const QString &name)
{
    static const QRegularExpression valid(uR"(\A[A-Za-z_][\w.-]{0,31}\z)"_s);
    if (name.isEmpty())
        return ListText::tr("The login name is missing.");
    return valid.match(name).hasMatch()
               ? QString()
               : ListText::tr("A login name begins with a letter, and has up to 32 letters, digits, dots, "
                              "hyphens and underscores, without accents.");
}

} // namespace csis::operations
