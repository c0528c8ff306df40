// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"

namespace csis::rules {

/// The description of csis.yaml for the manual: each key has the default that is in effect with the newest
/// `defaults`, and the common keys come first. A default can contain NAME, ID, ACCOUNT and REGION.
schema::Kind singleFileReference();

} // namespace csis::rules
