// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/people/listcells.h"

#include "core/people/userlist.h"
#include "core/rules/keyreader.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::people::cells {
namespace {

QString localPartOf(const QString &cell)
{
    static const QRegularExpression address(
        uR"(\A(?:mailto:|[^<>@]*<)?([^\s<>@,;:]+)@[\w-]+(?:\.[\w-]+)+>?\z)"_s,
        QRegularExpression::UseUnicodePropertiesOption);
    constexpr qsizetype longest = 320;
    return cell.size() > longest || rules::looksLikeKey(cell) ? QString() : address.match(cell).captured(1);
}

Result<rules::KeyAccount> accountIn(const QString &cell)
{
    return rules::KeyAccount::on(rules::KeyAccount::siteOf(cell).value_or(rules::KeyAccount::Site::GitHub),
                                 cell);
}

} // namespace

QString printable(QString text)
{
    text.removeIf([](QChar one) {
        return one.category() == QChar::Other_Format ||
               (one.category() == QChar::Other_Control && !one.isSpace());
    });
    return text.replace(QChar::Nbsp, u' ');
}

QString excerpt(const QString &cell)
{
    constexpr qsizetype longest = 40;
    const QString line = cell.simplified();
    return line.size() > longest ? QString(line.first(longest - 1) + u'…') : line;
}

bool isEmail(const QString &cell)
{
    return !localPartOf(cell).isEmpty();
}

bool isAccount(const QString &cell)
{
    return rules::KeyAccount::siteOf(cell) && accountIn(cell);
}

bool isPersonal(const QString &cell)
{
    return rules::looksLikeKey(cell) || isAccount(cell) || isEmail(cell);
}

bool isTypicalLogin(const QString &cell)
{
    return isLoginName(cell) &&
           (cell == cell.toLower() || std::ranges::any_of(cell, [](QChar one) { return one.isDigit(); }));
}

QString loginIn(const QString &cell)
{
    if (isEmail(cell))
        return localPartOf(cell);
    return isAccount(cell) ? accountIn(cell)->name : cell;
}

bool isUsualCaption(const QString &cell)
{
    static const QRegularExpression word(
        uR"(\A(?:(?:grand |sub)?total[es]?|(?-i:Sum|SUM|Count)|summe|gesamt\w*|anzahl|overall|average|points possible|students|participants|people)"
        uR"(|members|users|names|logins|usernames|roster|class|studenten|studierende|teilnehmer|teilnehmende)"
        uR"(|sch[üu]e?ler|[ée]tudiants|estudiantes|alumnos)(?:[ :]|\z))"_s,
        QRegularExpression::CaseInsensitiveOption);
    return word.match(cell).hasMatch();
}

} // namespace csis::people::cells
