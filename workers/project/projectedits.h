// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/storageimport.h"
#include "core/yaml/reader.h"
#include "workers/runs/tree.h"

namespace csis::runs {

// Edits of a project's YAML files for commands. They keep comments and layout.

/// The contents of the files that `edits` change, by path.
QMap<QString, QByteArray> editedFiles(const LoadedTree &tree, const QList<FileEdit> &edits);

/// Saves files that have not changed since `tree` was loaded, and calls `then`. Restores them if either
/// fails.
Result<void> saveFiles(const LoadedTree &tree, const QMap<QString, QByteArray> &edited,
                       const std::function<Result<void>()> &then);

/// The file for an entry that is declared again, with a list of its kind.
yaml::Source fileForEntry(const LoadedTree &tree, const model::ItemRef &item);

// These leave the files as they were if the edit would cause a validation error.

Result<void> saveIfValid(const LoadedTree &tree, const QMap<QString, QByteArray> &edited);

/// Adds or replaces keys of a storage's entry.
Result<void> setStorageKeys(const LoadedTree &tree, const model::Storage &storage,
                            const operations::EntryKeys &keys);

/// Adds an entry with the builder and the groups of the recorded storage `original`, to the same file.
Result<void> appendStorageLike(const LoadedTree &tree, const QString &original, const QString &name,
                               const operations::EntryKeys &keys);

/// Declares a destroyed storage as active.
Result<void> declareAgain(const LoadedTree &tree, const QString &name, operations::EntryKeys keys);

} // namespace csis::runs
