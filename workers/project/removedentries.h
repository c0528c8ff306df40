// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/tree.h"

namespace csis::runs {

/// Where `remove` keeps the text of an entry for `undelete`, because git lacks its uncommitted edits. Each
/// resource has its own file.
QString removedEntryFile(const LoadedTree &tree, const model::ItemRef &item);

/// Whether there is such a file for any instance or storage of this name.
bool hasRemovedEntry(const LoadedTree &tree, const QString &name);

/// Writes that file, if the item is declared.
Result<void> keepRemovedEntry(const LoadedTree &tree, const model::ItemRef &item);

} // namespace csis::runs
