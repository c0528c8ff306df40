// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

namespace csis::stateserver {

struct InitOptions
{
    QString configFile;
    QString data; ///< absolute, or relative to the configuration file
    QString user;
    int port = 0;
};

/// Replaces a user's lines in a password file. Errors: "init.user", "password.file", those of
/// files::replaceFile.
Result<void> savePassword(const QString &file, const QString &user, const QByteArray &hash);

/// Writes a configuration and a password file with one user, creates the store, and returns that user's
/// generated password. Existing files are never overwritten. Errors: "init.user", "init.exists", those of
/// files::replaceFile.
Result<QByteArray> initializeServer(const InitOptions &options);

} // namespace csis::stateserver
