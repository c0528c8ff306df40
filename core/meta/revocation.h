// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis::meta {

/// One part of a person's access.
struct Grant
{
    QString user;
    QString what; ///< "login", "sudo", or the digest of a key as in AccountRecord::keys
    QString group = {};
    QString instance = {}; ///< empty for every instance of the group

    friend bool operator==(const Grant &, const Grant &) = default;
};

/// Access that an approved run took away. The record stays until an apply gives that access back.
struct Revocation : Grant
{
    QString run = {};
    QString at = {};
    QString who = {};
    QString commit = {};       ///< of the configuration, unless it had uncommitted changes
    QString lastRestored = {}; ///< when an apply last gave this user revoked access back

    friend bool operator==(const Revocation &, const Revocation &) = default;
};

} // namespace csis::meta
