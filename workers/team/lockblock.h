// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"
#include "workers/runs/backendclient.h"

namespace csis::runs {

QString describeLock(const QString &root, const StateLock &lock);

/// Names a lock that is in the way, and offers to release it.
gate::Block lockBlock(const QString &root, const StateLock &lock);

} // namespace csis::runs
