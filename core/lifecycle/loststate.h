// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

// A state that `state import` has found lost is rebuilt by the next apply, from the IDs in meta-state.
namespace csis::lifecycle {

/// Whether a deployed item is in a state that is not known to be lost.
bool needsStoredState(const meta::MetaState &meta);

/// The contents of applied.yaml in which these root modules have lost their states.
QByteArray withLostStates(const meta::MetaState &meta, const QStringList &roots);

} // namespace csis::lifecycle
