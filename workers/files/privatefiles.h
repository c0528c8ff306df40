// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArrayList>

// Errors: "files.not-private", and those of replaceFile.
namespace csis::files {

/// Removes the permissions of everyone but the owner.
Result<void> restrictToOwner(const QString &path);

/// Creates a directory in a place that other users can write to. False unless it then belongs to this user
/// alone and is not a link.
bool claimDirectory(const QString &path);

/// Adds the lines that the directory's .gitignore lacks.
Result<void> ignoreInGit(const QString &directory, const QByteArrayList &lines);

/// Creates the directory if it is missing. Only its owner can enter it, and git ignores all of it.
Result<void> makePrivateDirectory(const QString &path);

} // namespace csis::files
