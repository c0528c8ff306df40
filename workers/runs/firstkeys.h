// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/tree.h"

// The keys that the first apply in AWS adds to csis.yaml: `state: s3`, the `account_id` that buckets are
// named after, and an `original_id` that keeps the names of a long ID apart from those of a similar one.
namespace csis::runs {

/// Whether the project lacks `state`, and has no local state that a bucket would leave behind.
bool lacksStateKey(const LoadedTree &tree);
bool lacksFirstKeys(const LoadedTree &tree);

/// The text of csis.yaml with those keys. Without `mayCreateBucket`, a new project keeps its local state.
Result<QByteArray> withFirstKeys(const LoadedTree &tree, const QString &account, bool mayCreateBucket = true);

enum class AccountId : quint8 { AskSts, Omit };

/// Loads a project as the first apply would leave it, so that a clone finds the state before the keys are
/// committed. `ifMissing` is for a project without `account_id`.
Result<LoadedTree> loadWithFirstKeys(const TreeOptions &options, Clock::Instant started,
                                     AccountId ifMissing = AccountId::AskSts);

} // namespace csis::runs
