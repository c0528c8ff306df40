// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"

namespace csis::runs {

struct VerifyRequest {
    TreeOptions tree;
    QString instance;
    QString expectBuild;     ///< what it must have booted; empty: what is recorded
    bool recordOnly = false; ///< a failed verification is recorded and told, and ends with 0
    int timeout = 600;       ///< seconds for the launch script to come to its end
};

/// Asks a machine whether it started as it was meant to, and records the answer.
CommandAnswer verifyInstance(const VerifyRequest &request, const QProcessEnvironment &environment);

/// Whether the last recorded verification of an instance was good; asks no machine.
CommandAnswer assertVerified(const TreeOptions &tree, const QString &instance);

} // namespace csis::runs
