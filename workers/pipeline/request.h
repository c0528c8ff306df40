// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/runmode.h"
#include "core/gate/reviewedplans.h"
#include "core/lifecycle/emit.h"
#include "workers/runs/targetkind.h"

namespace csis::runs {

/// Whether an entry that replaced another is a rename.
enum class Renames { Undecided, Confirmed, Denied };

/// What a run was asked to do.
struct RunRequest : events::RunSettings {
    QString root; ///< the tree, absolute
    QList<lifecycle::Lifecycle> lifecycles;
    bool namesBaseImage = false; ///< the user asked for that lifecycle by name, which is how the Python program bakes
    bool stateQuery = true;
    bool mustApply = false; ///< unlike `run`, `apply` fails if a missing key holds changes back
    Target target = Target::Cloud;
    int recordsTimeoutMs = 60000; ///< how long another program may hold the records before this run fails
    int lockTimeoutSeconds = 120; ///< how long a plan or an apply waits for the state lock
    QStringList migrateState; ///< roots whose state this run moves
    QStringList only;        ///< the bake surface
    QString onlyRuntime;
    QString applyRuntime;
    QStringList onlyBuilders;
    QStringList overlays;    ///< absolute paths
    QStringList undeclare;
    QList<gate::GuardSanction> allowedChanges;
    Renames renames = Renames::Undecided;
    int allowRemovals = 0;
    bool upgradeProviders = false;
    bool plansEverything = false; ///< an apply leaves out no plan and no refresh
    bool waitsForReports = true; ///< of new instances
    bool skipsReadiness = false;
    bool redeploy = false;
    bool restoresVolumes = false;
    QStringList releasedLocks; ///< this and the next two: IDs of what a killed apply left
    QStringList adopted;
    QStringList discarded;
    QStringList restoredUsers; ///< who may get revoked access back
    bool asksForNames = false; ///< a deletion can be confirmed by typing a name
    bool isShutdown = false;   ///< the run of `destroy`
    bool isReadOnly = false;   ///< what the backends have is not written to meta-state
    bool sync = false; ///< update meta-state from the backends even if the checkout has not seen their changes
    QString reviewFile; ///< receives the plans of a run that stops after the gate
    std::optional<gate::ReviewedPlans> approved; ///< any other plan is blocked
    QString original; ///< set for a speculative plan: the project of which `root` is a temporary copy

    /// The runtime that the run is limited to, if any.
    QString runtimeScope() const { return onlyRuntime.isEmpty() ? applyRuntime : onlyRuntime; }
    /// The user's project directory.
    QString project() const { return isSpeculative() ? original : root; }
    /// Whether the run includes the lifecycle of a storage or an instance. Every run includes the account.
    bool covers(const model::ItemRef &item) const;
    /// Whether it may launch instances or change them.
    bool launches() const { return !isShutdown && lifecycles.contains(lifecycle::Lifecycle::InstanceImage); }
    QStringList lifecycleNames() const;
};

} // namespace csis::runs
