// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

namespace csis::config {

/// The names that Studio offers for a reference to this kind. A csis.yaml implies its builders and its group,
/// so of those it gets only the types of storage.
QStringList writableNames(const Configuration &configuration, const QString &kind);

/// Whether a reference to this kind could name only something that the project's csis.yaml implies.
bool isOnlyImplied(const Configuration &configuration, const QString &kind);

} // namespace csis::config
