// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/tree.h"

namespace csis::runs {

/// A sentence for each reason why AWS does not carry out an applied backup or schedule: a missing role, or a
/// policy in error. What could not be checked gets a sentence too.
QStringList scheduledWorkProblems(const LoadedTree &tree);

} // namespace csis::runs
