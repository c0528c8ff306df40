// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

namespace csis::identity {

/// A user's login account on the instances of one group.
struct Account
{
    const model::User *user = nullptr; ///< has a uid
    bool inGroup = true;
    bool admin = false;
};

/// The enabled, managed POSIX users among the group's members and admins and the root group's admins, sorted
/// by name.
QList<Account> accountsOf(const config::Configuration &configuration, const model::Group &group);

/// The group's `iam_role`, or an empty string.
QString iamRoleOf(const model::Group &group);

} // namespace csis::identity
