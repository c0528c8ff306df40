// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/scriptpart.h"
#include "core/config/configuration.h"

namespace csis::aws {

class UsageHistory;

/// A login account of an instance.
struct Login
{
    QString name;
    QString uid; ///< empty if the system chooses it
    QString group;
    QString shell;
    bool sudo = false;
    QStringList keys;
    terraform::SourceList sources = {};
    terraform::SourceList sudoSources = {};
    terraform::SourceList keySources = {};
    QStringList formerNames = {};
    bool isAdmin = true; ///< it has an account whatever an instance's `users` says
    QDate until = {};    ///< its last day, if it has one

    friend bool operator==(const Login &, const Login &) = default;
};

/// The accounts that the project manages on the instances of a stock image.
struct AccountList
{
    QString group; ///< empty unless the image has a managed POSIX group
    int gid = 0;
    QList<Login> logins;

    static AccountList declared(const config::Configuration &configuration, const model::Image &image,
                                const model::OsBuilder &os);
    /// Reads the rendered launch script of this or any earlier version, up to the instance's own `userdata`.
    static AccountList fromLaunchScript(const QString &script);

    /// Adds the names under which the uids were applied, so that a rename also reaches an instance that
    /// missed it.
    void addFormerNames(const UsageHistory &history);
    /// Applies the `users` and `admins` of an instance.
    void adaptTo(const model::InstanceOptions &options, const model::ItemRef &instance);
    /// The lines of the declaration.
    QList<ScriptPart> entries() const;
    /// What an instance reports if it has this list.
    QString digest() const;

    friend bool operator==(const AccountList &, const AccountList &) = default;
};

/// Whether a rendered launch script of this or any earlier version sets up accounts.
bool createsAccounts(const QString &script);

/// A launch script without the instance's own `userdata`.
QStringList generatedLinesOf(const QString &script);

} // namespace csis::aws
