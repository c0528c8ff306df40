// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/identity/accounts.h"

namespace csis::identity {

QList<Account> accountsOf(const config::Configuration &configuration, const model::Group &group)
{
    if (group.unmanaged ||
        !configuration.builderAs<model::PosixGroupBuilder>(config::BuilderClass::Group, group.type))
        return {};
    QStringList admins = group.admins;
    for (const model::Group &other : configuration.groups) {
        if (other.isRoot && group.includeRootGroupInAdmins)
            admins += other.admins;
    }
    QMap<QString, Account> accounts;
    const auto add = [&](const QStringList &names, bool admin) {
        for (const QString &name : names) {
            const model::User *user = configuration.user(name);
            if (user && user->uid && user->isEnabled && user->managed.value_or(true))
                accounts.insert(user->name, {user, !admin || group.inBoth.value_or(true), admin});
        }
    };
    add(group.members, false);
    add(admins, true);
    return accounts.values();
}

QString iamRoleOf(const model::Group &group)
{
    const yaml::Node role = group.node.find(u"iam_role");
    return role.isNull() ? QString() : role.text();
}

} // namespace csis::identity
