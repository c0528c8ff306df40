// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/checkout.h"

namespace csis::runs {

/// A root module without a backend has its state in its working copy. This moves it once there is a backend,
/// and keeps the file as a backup.
StageResult movePrivateStates(Checkout &checkout, const QList<lifecycle::Root> &roots,
                              const std::function<void()> &beforeMove);

} // namespace csis::runs
