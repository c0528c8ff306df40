// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/command.h"

namespace csis::runs {

/// Whether `init` last ran in its folder with the same program, providers, modules and backend as it would
/// now.
bool isInitialized(const process::Command &init);
void markInitialized(const process::Command &init);
/// Makes the next run initialize again, in case a failure came from something that the stamp does not cover.
void forgetInitialized(const QString &folder);

/// Gives a root module that has no dependency lock file the one of `sibling`, if both require the same
/// providers. OpenTofu takes a provider from its cache only when a lock file vouches for it.
void shareLockFile(const QString &sibling, const QString &folder);

} // namespace csis::runs
