// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/reviewedplans.h"
#include "core/lifecycle/emit.h"
#include "workers/runs/targetkind.h"

namespace csis::runs {

/// What a run was asked to do.
struct RunRequest {
    QString root; ///< the tree, absolute
    QList<lifecycle::Lifecycle> lifecycles;
    bool dryRun = true;
    bool keepsMetaState = false; ///< an explicit --dry-run: renames are made in memory, and no record is written
    bool apply = true;       ///< the apply step runs the deferred work; without it nothing is attempted
    bool untilGate = false;  ///< everything up to each root's verdict, and nothing after
    bool ask = false;        ///< a question before each root's apply
    bool noTool = false;     ///< leave fmt, init and validate out at generation
    bool stateQuery = true;
    bool commit = false;     ///< commit generated/ and meta-state/ once everything went well
    Target target = Target::Cloud;
    int recordsTimeoutMs = 60000; ///< how long another program may hold the records before this run fails
    int lockTimeoutSeconds = 120; ///< how long a plan or an apply waits for the state lock
    QStringList migrateState; ///< roots whose state this run moves
    QStringList only;        ///< the bake surface
    QString onlyRuntime;
    QString applyRuntime;
    QStringList overlays;    ///< absolute paths
    QStringList undeclare;
    QList<gate::GuardSanction> allowedChanges;
    bool move = false;   ///< an entry that replaced another is a rename
    bool noMove = false; ///< it is not
    int allowRemovals = 0;
    bool upgradeProviders = false;
    bool sync = false; ///< update meta-state from the backends even if the checkout has not seen their changes
    QString reviewFile; ///< receives the plans of a run that stops after the gate
    std::optional<gate::ReviewedPlans> approved; ///< any other plan is blocked
    QString original; ///< set for a speculative plan: the project of which `root` is a temporary copy

    bool isSpeculative() const { return !original.isEmpty(); }
    /// The user's project directory.
    QString project() const { return isSpeculative() ? original : root; }
};

} // namespace csis::runs
