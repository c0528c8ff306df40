// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/recording.h"

namespace csis::lifecycle {

/// Adds resources.yaml to `files` when an apply changed the IDs or the removal policy of a root's storages or
/// instances. `configuration` has its values decrypted.
void recordResources(const config::Configuration &configuration, const meta::MetaState &meta,
                     const Root &root, const AppliedRun &run, RecordFiles &files);

/// Whether the state still has resources of an item, under its name or an earlier one.
bool isInState(const RootState &state, const meta::MetaState &meta, const model::ItemRef &item);

/// Whether the resource that the state has under this name belongs to a rename that is not applied yet. An
/// entry can reuse such a name between a killed apply and its recovery, and must not get a second record.
bool awaitsRename(const meta::MetaState &meta, const model::ItemRef &item);

} // namespace csis::lifecycle
