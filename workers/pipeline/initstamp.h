// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/process/command.h"

namespace csis::runs {

/// The directory in which a run works, and that of the original project. They differ for a copy, whose
/// stamps are interchangeable with those of its original.
struct ProjectPaths
{
    QString used;
    QString original;
};

/// The file in a working directory that records its last `init`.
inline constexpr QLatin1StringView initStampFile{"/.terraform/csis-init"};

/// Whether `init` last ran in its folder with the same program, providers, modules and backend as it would
/// now.
bool isInitialized(const process::Command &init, const ProjectPaths &paths);
/// Whether it differs only in calls of the same modules. Then `get` will do, which reads no provider.
bool lacksOnlyModuleCalls(const process::Command &init, const ProjectPaths &paths);
void markInitialized(const process::Command &init, const ProjectPaths &paths);
/// Makes the next run initialize again, in case a failure came from something that the stamp does not cover.
void forgetInitialized(const QString &folder);

/// Gives a root module that has no dependency lock file the one of `sibling`, if both require the same
/// providers. OpenTofu takes a provider from its cache only when a lock file vouches for it.
void shareLockFile(const QString &sibling, const QString &folder);

} // namespace csis::runs
