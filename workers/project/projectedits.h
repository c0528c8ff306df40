// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/storageimport.h"
#include "workers/runs/tree.h"

namespace csis::runs {

// Edits of a project's YAML files for commands. They keep comments and layout.

/// Fails if the file has changed since `tree` was loaded.
Result<void> saveEdited(const LoadedTree &tree, const QString &file, const QByteArray &bytes);

/// Fails with the first kind of validation error that the project has now and `before` had not.
Result<void> requireNoNewErrors(const TreeOptions &options, const LoadedTree &before);

// These leave the file as it was if the edit would cause a validation error.

/// Adds or replaces keys of a storage's entry.
Result<void> setStorageKeys(const LoadedTree &tree, const model::Storage &storage,
                            const operations::EntryKeys &keys);

/// Adds an entry with the builder and the groups of the recorded storage `original`, to the same file.
Result<void> appendStorageLike(const LoadedTree &tree, const QString &original, const QString &name,
                               const operations::EntryKeys &keys);

/// Declares a destroyed storage as active.
Result<void> declareAgain(const LoadedTree &tree, const QString &name, operations::EntryKeys keys);

} // namespace csis::runs
