// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/place.h"

namespace csis::aws {

/// Rewrites the steps of a root module that is stateless, reads a stateless one, or is moving to or from
/// stateless mode.
void adaptToStatelessMode(terraform::RootResult &result, const Scope &scope,
                          const terraform::GatedRoot &gated);

} // namespace csis::aws
