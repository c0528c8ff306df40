// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/providers/schema.h"
#include "workers/providers/package.h"

namespace csis::providers {

/// The whole schema of a package, from the cache or else from the provider, which takes about two seconds.
/// Error "reuse.provider".
Result<Schema> loadSchema(const Package &package, const QString &cacheFolder, const QString &socketFolder);

} // namespace csis::providers
