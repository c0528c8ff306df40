// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/tree.h"

namespace csis::runs {

/// The files that replace the single file of a project. Fails unless they generate exactly what it generates.
Result<QMap<QString, QByteArray>> filesWithDefaults(const LoadedTree &tree);
/// Writes those files and removes the single file. After a failure, the project is as it was.
Result<void> replaceSingleFile(const LoadedTree &tree, const QMap<QString, QByteArray> &replacements);

/// True if a single-file project lacks its copy of the modules.
bool lacksImpliedModules(const config::Configuration &configuration);
/// True if its meta-state has more than the record of `bootstrap`.
bool hasRunBefore(const config::Configuration &configuration);
/// Gives a new single-file project its copy of the modules, and a .gitignore. A project that has run before
/// is refused, because this version's modules can differ from the ones it used.
Result<void> copyImpliedModules(const config::Configuration &configuration, bool isDryRun);

} // namespace csis::runs
