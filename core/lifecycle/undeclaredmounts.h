// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

namespace csis::lifecycle {

/// Rewords the errors for mounts of a storage that is deployed but has lost its entry, and offers to restore
/// it.
void explainUndeclaredMounts(QList<Diagnostic> &problems, const config::Configuration &configuration,
                             const meta::MetaState &meta);

} // namespace csis::lifecycle
