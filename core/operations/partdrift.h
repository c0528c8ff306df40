// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/drift.h"

namespace csis::operations {

/// Adds how the resources of a root module differ from its last apply, and what could not be compared.
/// Returns whether all of them were compared and are the same.
bool addPartDrift(StateReport &report, const RootParts &root);

/// Whether the fixed address of an instance was released or moved, so that nobody should be sent there.
bool hasLostAddress(const QList<Drift> &drift, const QString &instance);

} // namespace csis::operations
