// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/grants.h"

#include "core/base/text.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QStringList grantedTo(const Login &login)
{
    QStringList all{loginGrant};
    if (login.sudo)
        all.append(sudoGrant);
    std::ranges::transform(login.keys, std::back_inserter(all), keyDigest);
    return all;
}

bool listsGrant(const Grants &grants, const QString &user, const QString &what)
{
    return std::ranges::any_of(grants,
                               [&](const meta::Grant &one) { return one.user == user && one.what == what; });
}

} // namespace

QString keyDigest(const QString &key)
{
    constexpr qsizetype length = 16;
    return sha256Hex(key.section(u' ', 1, 1).toUtf8()).left(length);
}

Grants grantsOf(const QMap<QString, meta::AccountRecord> &accounts)
{
    Grants grants;
    for (const auto &[name, account] : accounts.asKeyValueRange()) {
        grants.append({name, loginGrant});
        if (account.sudo)
            grants.append({name, sudoGrant});
        for (const QString &key : account.keys)
            grants.append({name, key});
    }
    return grants;
}

Grants grantsOf(const AccountList &list)
{
    Grants grants;
    for (const Login &login : list.logins) {
        for (const QString &what : grantedTo(login))
            grants.append({login.name, what});
    }
    return grants;
}

bool hasGrant(const AccountList &list, const meta::Grant &grant)
{
    return std::ranges::any_of(list.logins, [&](const Login &login) {
        return (login.name == grant.user || login.formerNames.contains(grant.user)) &&
               grantedTo(login).contains(grant.what);
    });
}

void removeGrants(QMap<QString, meta::AccountRecord> &accounts, const Grants &grants)
{
    accounts.removeIf([&](const auto &account) { return listsGrant(grants, account.key(), loginGrant); });
    for (auto [name, account] : accounts.asKeyValueRange()) {
        account.sudo &= !listsGrant(grants, name, sudoGrant);
        if (account.keys.removeIf([&](const QString &key) { return listsGrant(grants, name, key); }) > 0)
            account.keyEnds.clear();
    }
}

QString withoutGrants(const QString &declaration, const Grants &grants)
{
    QStringList kept;
    for (const QString &line : declaration.split(u'\n')) {
        QStringList words = line.split(u' ');
        const QString kind = words.first();
        const auto isRevoked = [&](const QString &what) { return listsGrant(grants, words.value(1), what); };
        if ((kind == "user"_L1 || kind == "former"_L1 || kind == "key"_L1 || kind == "until"_L1) &&
            (isRevoked(loginGrant) || (kind == "key"_L1 && isRevoked(keyDigest(line.section(u' ', 2))))))
            continue;
        if (kind == "user"_L1 && words.size() > 4 && isRevoked(sudoGrant))
            words[4] = u"-"_s;
        kept.append(words.join(u' '));
    }
    return kept.join(u'\n');
}

QStringList publishedParts(const QString &declaration)
{
    constexpr qsizetype partSize = 4000;
    const QByteArray encoded = declaration.toUtf8().toBase64();
    const qsizetype count = (encoded.size() + partSize - 1) / partSize;
    QStringList parts;
    for (qsizetype i = 0; i < count; ++i)
        parts.append(QStringList{QString::number(count), sha256Hex(encoded),
                                 QString::fromLatin1(encoded.mid(i * partSize, partSize))}
                         .join(u' '));
    return parts;
}

std::optional<QString> joinedParts(const QStringList &parts)
{
    QByteArray encoded;
    for (const QString &part : parts.mid(0, parts.value(0).section(u' ', 0, 0).toInt()))
        encoded += part.section(u' ', 2).toLatin1();
    if (sha256Hex(encoded) != parts.value(0).section(u' ', 1, 1))
        return std::nullopt;
    return QString::fromUtf8(QByteArray::fromBase64(encoded));
}

} // namespace csis::aws
