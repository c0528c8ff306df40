// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/instances/deployedproject.h"

namespace csis::runs {

/// A port of this computer that leads to a port of the instance.
struct PortForward
{
    int local = 0;
    int remote = 0;
};

struct ConnectRequest
{
    QString instance; ///< a name, host name or alias
    QString user;     ///< log in as this user over SSH; empty: a Session Manager shell
    QString identityFile;
    QStringList command;         ///< requires `user`
    QList<PortForward> forwards; ///< require `user`
    bool checksOnly = false;
    bool isDirect = false; ///< to the fixed address of `ssh_from`; requires `user`
    bool printOnly = false;
    bool hasTerminal = false; ///< `command` then gets one too, so that Ctrl+C reaches it
    std::function<void(const QString &)> progress = [](const QString &) {};
};

/// The value of ssh's ProxyCommand that reaches an instance through SSM.
QString sshProxyCommand(const model::AwsRuntime &runtime, const QString &id);

/// Opens a session on an instance through SSM or at its fixed address, and returns the session's exit code.
CommandAnswer connectToInstance(const DeployedProject &project, const ConnectRequest &request);

} // namespace csis::runs
