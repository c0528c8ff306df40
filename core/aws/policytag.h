// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

namespace csis::aws {

/// A stateless builder without a store has nowhere else to keep its removal policies for other clones.
inline constexpr QLatin1StringView policyTag{"csis_policy"};

/// The value of that tag: the names of the policies that are set, separated by spaces.
QString policyTagValue(bool protect, bool retain, bool finalSnapshot);

/// The tags of an entry, with the policy tag if its builder needs one.
model::Tags tagsOf(const config::Configuration &configuration, const model::Storage &storage);
model::Tags tagsOf(const config::Configuration &configuration, const model::Instance &instance);

} // namespace csis::aws
