// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/place.h"

namespace csis::lifecycle {

/// The root module of a group builder with `identity_root`. It creates nothing: its state publishes the GIDs
/// that Okta assigned, so that only the run that applies it needs an Okta key. Nothing if no group needs one.
std::optional<terraform::RootResult> identityRoot(const aws::Scope &scope, const model::Builder &builder);

} // namespace csis::lifecycle
