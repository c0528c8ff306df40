// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/release.h"
#include "workers/runs/machines.h"

#include <functional>

namespace csis::runs {

/// Makes a change of the records from a tree with what stands recorded.
using RecordWork = std::function<Result<operations::RecordChange>(const LoadedTree &, const lifecycle::Occasion &)>;

/// Changes the records by what `change` makes of them, while nobody else can. Whoever else has to record waits for a minute at
/// most: what takes its time, as every question to an account may, is done before or afterwards.
CommandAnswer changeRecords(const TreeOptions &options, const RecordWork &change);
/// The same with a tree from `root` that is loaded already; its records are read anew.
CommandAnswer changeRecords(LoadedTree &tree, const QString &root, const lifecycle::Occasion &occasion, const RecordWork &change);

/// `upgrade`: moves one pin.
CommandAnswer upgradePin(const TreeOptions &options, const operations::Upgrade &upgrade);
/// `forget instance`: drops what is recorded of one that is no longer declared; exit 2 while it is.
CommandAnswer forgetInstance(const TreeOptions &options, const QString &instance);

/// Meta-state without the tests that the sandbox simulated, which release nothing in a real account.
Result<meta::MetaState> recordsForRelease(const LoadedTree &tree);
/// Records a release, for changeRecords().
RecordWork releaseWork(const operations::Release &release);
/// `release`: records that a build may be stood on; exit 2 without such an image.
CommandAnswer releaseBuild(const TreeOptions &options, const operations::Release &release);

} // namespace csis::runs
