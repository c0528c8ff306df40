// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/command.h"

namespace csis::process {

/// The user's git in one directory. It never prompts, and takes no lock that a query can do without.
struct Git
{
    QString folder;
    std::stop_token stop = {};
    /// In a hook, this names the index that is being committed.
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    int timeoutMs = 60'000;

    /// For commands whose exit code is their answer. Errors: those of capture().
    Result<Captured> ask(const QStringList &arguments, const QByteArray &input = {}) const;
    /// The output of a command that must succeed. Errors: those of capture(), "git.failed".
    Result<QByteArray> call(const QStringList &arguments, const QByteArray &input = {}) const;
    /// The same for paths, which are never taken for options or patterns.
    Result<QByteArray> callOn(const QStringList &arguments, const QStringList &paths) const;
    /// The contents of objects, which are given by path. Missing ones are left out, and the others pass
    /// through asUtf8().
    Result<QMap<QString, QByteArray>> readBlobs(const QMap<QString, QString> &objects) const;
};

} // namespace csis::process
