// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/accountkeys.h"
#include "core/model/builder.h"

#include <QDate>

namespace csis::model {

/// `group_builders` of `type: posix`: owns no root.
struct PosixGroupBuilder : Builder {
    QString shell = QStringLiteral("/bin/bash");
    bool adminSudo = true;
};

/// `user_builders` of `type: posix`.
struct PosixUserBuilder : Builder {
    QString defaultUserEmailTemplate = QStringLiteral("{{ user.name }}");
    QString defaultUserDescriptionTemplate = QStringLiteral("User {{ user.name }} / {{ user.email }}");
    bool emailAsUsername = true;
};

struct Group : Item {
    QString type; ///< canonical group builder
    bool isRoot = false;
    bool isDefault = false;
    QStringList members;
    QStringList admins;
    std::optional<bool> inBoth;
    std::optional<int> gid; ///< unset when deferred
    bool includeRootGroupInAdmins = true;
    bool unmanaged = false;
    std::optional<Access> access;
    yaml::Node attributes;
};

struct User : Item {
    QString type;
    QString firstName;
    QString lastName;
    QString email;
    std::optional<int> uid;
    QStringList publicKeys;
    QString shell; ///< a path; empty for that of the group builder
    QStringList movedFrom;
    QDate until; ///< the last day of the login (core/model/lastday.h); invalid if there is none
    yaml::Node admin; ///< only the implied group of a single-file project reads it
    bool isServiceAccount = false;
    bool isEnabled = true;
    std::optional<bool> managed;
};

const schema::Kind &posixGroupBuilderKind();
const schema::Kind &posixUserBuilderKind();
const schema::Kind &groupKind();
const schema::Kind &userKind();

} // namespace csis::model
