// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QCoreApplication>

namespace csis::aws {

/// The operating system on which ssh runs.
enum class ClientSystem { Posix, Windows };

/// How another computer finds an instance, whatever its ID is by then.
struct InstanceLookup
{
    QString project; ///< the value of the project's tag
    QString nameTag;
    QString region;
    QString profile; ///< empty: the credentials of the environment
};

/// A `Host` entry of ssh's configuration. ssh cannot escape patterns, line breaks or ${VARIABLES}, so a value
/// that has one is an error, "ssh-config.value".
struct SshHost
{
    static constexpr QLatin1StringView heading{
        "# Written by `cs-image-system ssh-config`, which replaces this file."};

    QString alias;
    QString user;
    QString identityFile;
    InstanceLookup lookup;

    /// An entry for one instance ID. It does not use `lookup`.
    Result<QString> fixedEntry(const QString &id, const QString &proxyCommand) const;
    /// An entry that looks the ID up at each connection, and never starts the instance.
    Result<QString> portableEntry(ClientSystem system) const;

    Q_DECLARE_TR_FUNCTIONS(csis::aws::SshHost)
    Result<QString> entry(const QStringList &settings) const;
};

/// A PowerShell string in which nothing is expanded.
QString powerShellQuote(QString text);

} // namespace csis::aws
