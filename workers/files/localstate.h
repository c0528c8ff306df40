// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

namespace csis::files {

/// Keeps the local states that a working copy's backend files name from other users and from git. Call it
/// before OpenTofu writes one, because it creates them readable for everyone. Errors: those of
/// privatefiles.h.
Result<void> protectLocalStates(const QString &workingCopy);

} // namespace csis::files
