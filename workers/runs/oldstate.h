// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/block.h"
#include "core/lifecycle/statemove.h"
#include "workers/runs/backendclient.h"

namespace csis::runs {

/// Adds the new location to the state that `move` has copied, so that no clone goes on using it. Fails if
/// that state has changed since the copy. `pullNew` reads the new location.
Result<void> markOldState(const BackendClient &old, const lifecycle::StateMove &move,
                          const std::function<Result<QByteArray>()> &pullNew);

/// Puts such a state back into use, with the contents of `replacement`. `marked` is what `old` has now.
Result<void> replaceOldState(const BackendClient &old, const QByteArray &marked,
                             const QByteArray &replacement);

/// Stops a run that has found such a state.
gate::Block movedStateBlock(const QString &from, const QString &to);

} // namespace csis::runs
