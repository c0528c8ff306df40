// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

namespace csis::rules {

/// Marks the warnings about parts of the project that no pending change touches. A review only counts them.
void markUnrelatedWarnings(QList<Diagnostic> &problems, const config::Configuration &project,
                           const meta::MetaState &meta);
bool isUnrelatedWarning(const Diagnostic &problem);

} // namespace csis::rules
