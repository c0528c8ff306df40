// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/projectedit.h"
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

/// The validation errors that the edited files would add. `project` gets the edited project, if it loads.
Result<QList<Diagnostic>> errorsCausedBy(const LoadedTree &tree, const QMap<QString, QByteArray> &edited,
                                         config::ConfigurationPtr *project = nullptr);

/// Fails if the edit would cause a validation error.
Result<void> requireValid(const LoadedTree &tree, const QMap<QString, QByteArray> &edited);
/// Writes nothing if the edit would cause a validation error. `then` is as for saveFiles().
Result<void> saveIfValid(const LoadedTree &tree, const QMap<QString, QByteArray> &edited,
                         const std::function<Result<void>()> &then = {});
Result<void> saveEdit(const LoadedTree &tree, const config::ProjectEdit &edit,
                      const std::function<Result<void>()> &then = {});

/// The list for the entry of a recorded item that is declared again, or of a copy of it.
config::Place listForEntry(const LoadedTree &tree, const model::ItemRef &item);
/// Adds or replaces keys of a storage's entry.
Result<void> setStorageKeys(const LoadedTree &tree, const model::Storage &storage,
                            const operations::EntryKeys &keys);

} // namespace csis::runs
