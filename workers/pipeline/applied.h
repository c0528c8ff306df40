// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/reviewedplans.h"
#include "core/lifecycle/emit.h"
#include "core/pending/forecaster.h"
#include "core/pending/runhistory.h"

namespace csis::runs {

/// What the plans and applies of a run have done so far. Later plans read it.
struct Applied
{
    pending::ApplyProgress progress = {};
    bool lacksStateBucket = false;          ///< until this run has created it
    QStringList promisedRoles = {};         ///< the plan of an account is going to create them
    bool hasApplied = false;                ///< a plan, so that later plans read what it has changed
    QSet<QString> changedOutsidePlans = {}; ///< IDs; what the run itself did to them is no drift
    QList<pending::HistoryEntry> history = {};
    gate::ReviewedPlans plans = {};                       ///< for `plan --out`
    QStringList waiting = {};                             ///< the root modules that could not be planned
    QMap<QString, lifecycle::ApplyOutcome> outcomes = {}; ///< by lifecycle
    bool isComplete = false;
};

} // namespace csis::runs
