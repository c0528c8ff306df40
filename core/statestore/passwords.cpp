// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/passwords.h"

#include "core/secrets/agecrypto.h"
#include "core/statestore/lockrecord.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <memory>

#include <crypt.h>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

constexpr int lowestCost = 10;
constexpr int highestCost = 14;
constexpr int saltSize = 16;
constexpr qsizetype mostVerdicts = 4096;
constexpr auto rightLasts = std::chrono::hours(12);
constexpr auto wrongLasts = std::chrono::seconds(10);
constexpr qsizetype costAt = 4; // in "$2y$12$…"
constexpr QByteArrayView nobodysHash = "$2y$12$abcdefghijklmnopqrstuuabcdefghijklmnopqrstuvwxyz01234";

QByteArray hashWith(const QByteArray &password, const QByteArray &setting)
{
    const auto data = std::make_unique<crypt_data>();
    const char *const hash = crypt_rn(password.constData(), setting.constData(), data.get(), sizeof(crypt_data));
    const QByteArray text = hash ? QByteArray(hash) : QByteArray();
    secrets::wipe(data.get(), sizeof(crypt_data));
    return text;
}

// Why a hash is not taken; empty when it is.
QString faultOf(const QByteArray &hash)
{
    static const QRegularExpression form(u"^\\$2[aby]\\$(\\d\\d)\\$[./A-Za-z0-9]{53}$"_s);
    const QRegularExpressionMatch match = form.match(QString::fromLatin1(hash));
    if (!match.hasMatch())
        return u"its hash is not bcrypt"_s;
    const int cost = match.captured(1).toInt();
    return cost < lowestCost || cost > highestCost ? u"its cost is %1, not %2 to %3"_s.arg(cost).arg(lowestCost).arg(highestCost) : QString();
}

} // namespace

PasswordBook PasswordBook::read(QByteArrayView text, QStringList &faults)
{
    PasswordBook book;
    int number = 0;
    QHash<QByteArray, int> lineOf;
    for (QByteArray line : text.toByteArray().split('\n')) {
        ++number;
        line = line.trimmed();
        if (line.isEmpty() || line.startsWith('#'))
            continue;
        const QByteArrayList parts = line.split(':');
        const QByteArray &user = parts.front();
        // A password that was replaced must stop working, even if the new line is invalid.
        if (book.m_hashes.remove(user))
            faults.append(u"line %1 is ignored: duplicate user, replaced by line %2"_s.arg(lineOf.value(user)).arg(number));
        lineOf.insert(user, number);
        const QString fault = parts.size() < 2 || user.isEmpty() ? u"expected 'user:hash'"_s : faultOf(parts.at(1));
        if (fault.isEmpty())
            book.m_hashes.insert(user, parts.at(1));
        else
            faults.append(u"line %1 is ignored: %2"_s.arg(number).arg(fault));
    }
    return book;
}

QByteArray PasswordBook::hashOf(const QByteArray &user) const
{
    const auto found = m_hashes.constFind(user);
    if (found != m_hashes.cend())
        return *found;
    QByteArray hash = nobodysHash.toByteArray();
    if (!m_hashes.isEmpty()) // as long as for the others, or the time would tell who is known
        hash.replace(costAt, 2, std::ranges::max(m_hashes, {}, [](const QByteArray &one) { return one.mid(costAt, 2); }).mid(costAt, 2));
    return hash;
}

Result<QByteArray> generatePassword(Random &random)
{
    secrets::SecretBytes bytes(24);
    if (!random.fill(bytes))
        return failure(u"password.random"_s, u"cannot get random bytes from the system"_s);
    return secrets::viewOf(bytes).toByteArray().toBase64(QByteArray::Base64UrlEncoding);
}

Result<QByteArray> hashPassword(const QByteArray &password, int cost, Random &random)
{
    if (password.isEmpty() || password.contains('\0'))
        return failure(u"password.empty"_s, u"the password is empty or contains a NUL byte"_s);
    std::array<unsigned char, saltSize> salt{};
    std::array<char, CRYPT_GENSALT_OUTPUT_SIZE> setting{};
    if (!random.fill(salt)
        || !crypt_gensalt_rn("$2y$", static_cast<unsigned long>(cost), reinterpret_cast<const char *>(salt.data()), saltSize, setting.data(), int(setting.size())))
        return failure(u"password.hash"_s, u"cannot generate a salt for cost %1"_s.arg(cost));
    const QByteArray hash = hashWith(password, setting.data());
    if (!faultOf(hash).isEmpty())
        return failure(u"password.hash"_s, u"the password could not be hashed"_s);
    return hash;
}

std::optional<Credential> readCredential(QByteArrayView authorization)
{
    constexpr QByteArrayView scheme = "basic ";
    if (authorization.first(std::min(authorization.size(), scheme.size())).compare(scheme, Qt::CaseInsensitive) != 0)
        return std::nullopt;
    const auto decoded = QByteArray::fromBase64Encoding(authorization.sliced(scheme.size()).trimmed().toByteArray(), QByteArray::AbortOnBase64DecodingErrors);
    const qsizetype colon = decoded ? decoded.decoded.indexOf(':') : -1;
    if (colon <= 0)
        return std::nullopt;
    return Credential{decoded.decoded.first(colon), decoded.decoded.sliced(colon + 1)};
}

bool isPassword(const Credential &credential, const QByteArray &hash)
{
    const QByteArray made = hashWith(credential.password, hash);
    return !credential.password.isEmpty() && !credential.password.contains('\0') && isSameSecret(made, hash);
}

QByteArray VerdictCache::nameOf(const Credential &credential, const QByteArray &hash) const
{
    QByteArray message;
    for (const QByteArray &part : {credential.user, hash, credential.password})
        message += QByteArray::number(part.size()) + ':' + part; // lengths keep the parts apart
    const auto code = secrets::age::authenticate(m_key, message);
    secrets::wipe(message);
    return code ? secrets::viewOf(*code).toByteArray() : QByteArray();
}

std::optional<bool> VerdictCache::find(const Credential &credential, const QByteArray &hash, Time now)
{
    const auto found = m_entries.find(nameOf(credential, hash));
    if (found == m_entries.end() || found->until < now)
        return std::nullopt;
    if (found->isRight)
        found->until = now + rightLasts;
    return found->isRight;
}

void VerdictCache::insert(const Credential &credential, const QByteArray &hash, bool isRight, Time now)
{
    if (m_entries.size() >= mostVerdicts)
        m_entries.removeIf([now](const auto &entry) { return entry->until < now || !entry->isRight; });
    if (m_entries.size() >= mostVerdicts)
        m_entries.clear();
    const QByteArray name = nameOf(credential, hash);
    if (!name.isEmpty())
        m_entries.insert(name, {isRight, now + (isRight ? Time::duration(rightLasts) : Time::duration(wrongLasts))});
}

} // namespace csis::statestore
