// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

namespace csis::operations {

/// An entry for a recorded storage or instance, as block YAML, with the keys whose values meta-state has.
QString recordedEntry(const meta::MetaState &meta, const model::ItemRef &item);
/// An entry of an instance's `storages`.
QString mountEntry(const meta::LaunchMount &mount);

} // namespace csis::operations
