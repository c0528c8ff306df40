// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/scriptpart.h"
#include "core/config/configuration.h"

namespace csis::aws {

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

    /// Commands that create the accounts once, with the functions of launch/accounts.sh.
    QList<ScriptPart> commands() const;
    /// The input of launch/live-accounts.sh: one entry on each line.
    QList<ScriptPart> entries() const;

    friend bool operator==(const AccountList &, const AccountList &) = default;
};

/// Installs `csis-accounts` and the unit that runs it at boot. It calls `fail MESSAGE`.
const QString &accountsProgramInstaller();

/// A launch script without the instance's own `userdata`.
QStringList generatedLinesOf(const QString &script);

} // namespace csis::aws
