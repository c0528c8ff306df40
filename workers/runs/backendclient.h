// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/command.h"

namespace csis::runs {

/// A lock on a state, as OpenTofu describes it.
struct StateLock
{
    QString id;
    QString holder; ///< who took it and when; empty if the backend does not say

    /// From the error of a command that did not get the lock.
    static std::optional<StateLock> in(const QString &output);
};

/// Reads and writes one state through OpenTofu, so that every backend, sign-in and encryption works as it
/// does in a plan. A state holds secrets, so no output goes into a log. Errors: "state.command", with the
/// code "AccessDenied" or "NoSuchBucket" if OpenTofu says so, and those of process::capture.
class BackendClient
{
public:
    /// `tool.arguments` come before those of each command, and `appended` after them.
    explicit BackendClient(process::Command tool, QStringList appended = {});

    /// Runs `init` unless the folder was last initialized with the same `stamp`. It leaves no provider there.
    Result<void> initialize(const QString &backendFile, const QByteArray &stamp,
                            const std::stop_token &stop) const;
    Result<QByteArray> pull(const std::stop_token &stop = {}) const;
    /// OpenTofu takes the state lock, and rejects a state unless its serial is newer than the stored one.
    Result<void> push(const QByteArray &state, int lockTimeoutSeconds) const;
    /// Takes the state lock and releases it. The error names the holder.
    Result<void> waitForLock(int timeoutSeconds, const std::stop_token &stop = {}) const;
    /// Fails unless the lock has this ID.
    Result<void> releaseLock(const QString &id) const;

private:
    Result<QByteArray> run(const QStringList &arguments, int extraSeconds, const std::stop_token &stop,
                           const QByteArray &input = {}) const;

    process::Command m_tool;
    QStringList m_appended;
};

} // namespace csis::runs
