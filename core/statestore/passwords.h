// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/random.h"
#include "core/base/result.h"
#include "core/secrets/secretbytes.h"

#include <QByteArray>
#include <QHash>
#include <QStringList>

#include <chrono>
#include <optional>

namespace csis::statestore {

/// Users and the bcrypt hashes of their passwords.
class PasswordBook
{
public:
    /// Reads lines of `user:hash`, as `htpasswd -B` writes them; the last of a user counts. A line of another scheme, or of
    /// a cost below 10 or above 14, is left out and named in `faults`, without its hash.
    static PasswordBook read(QByteArrayView text, QStringList &faults);

    bool has(const QByteArray &user) const { return m_hashes.contains(user); }
    /// The hash of a user. One without gets a hash that no password has, and which takes as long to compare.
    QByteArray hashOf(const QByteArray &user) const;
    void set(const QByteArray &user, const QByteArray &hash) { m_hashes.insert(user, hash); }
    void remove(const QByteArray &user) { m_hashes.remove(user); }
    QByteArrayList users() const { return m_hashes.keys(); }

private:
    QHash<QByteArray, QByteArray> m_hashes;
};

/// A random password of 32 URL-safe characters. Error: "password.random".
Result<QByteArray> generatePassword(Random &random);

/// A hash of the password. Errors: "password.empty", "password.hash".
Result<QByteArray> hashPassword(const QByteArray &password, int cost, Random &random);

/// What a client sent of itself.
struct Credential {
    QByteArray user;
    QByteArray password;
};
/// Reads the header `Authorization: Basic …`; nothing when it is no such thing.
std::optional<Credential> readCredential(QByteArrayView authorization);

/// True when the hash is of this password. Takes some 100 ms.
bool isPassword(const Credential &credential, const QByteArray &hash);

/// Remembers which passwords were right and which were not, so that not each request costs a hash. What it keeps is an HMAC
/// over user, hash and password with a key of this process; another hash is another entry.
class VerdictCache
{
public:
    using Time = std::chrono::steady_clock::time_point;

    explicit VerdictCache(secrets::SecretBytes key) : m_key(std::move(key)) {}

    /// A right password stays known for as long as it is used: whoever guesses meanwhile keeps nobody out.
    std::optional<bool> find(const Credential &credential, const QByteArray &hash, Time now);
    void insert(const Credential &credential, const QByteArray &hash, bool isRight, Time now);

private:
    struct Entry {
        bool isRight = false;
        Time until;
    };
    QByteArray nameOf(const Credential &credential, const QByteArray &hash) const;

    secrets::SecretBytes m_key;
    QHash<QByteArray, Entry> m_entries;
};

} // namespace csis::statestore
