// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/revocations.h"
#include "core/operations/aliaspool.h"
#include "core/operations/drift.h"
#include "core/pending/forecaster.h"
#include "workers/pipeline/observe.h"
#include "workers/runs/rootrun.h"

namespace csis::runs {

/// The steps of one generated root module.
struct PlannedRoot
{
    const lifecycle::Root *root = nullptr;
    QList<PlannedStep> generation;
    RootSteps deferred;
};

/// An account that gets a plan.
struct AccountChange : AccountReadiness
{
    std::shared_ptr<AccountSurvey> survey = {}; ///< it has written the root module
    bool leavesRoles = false;                   ///< undone, although the record would claim them
};

/// What the review expects of the plans.
struct RunForecast
{
    QStringList roots; ///< empty if the run plans nothing
    QList<events::PendingItem> accounts;
    events::Forecast changes;       ///< those of the accounts, too
    QMap<QString, QString> digests; ///< by root module
};

/// What a run is going to do.
struct Decisions
{
    /// Nothing is decided yet.
    Decisions(const Checkout &checkout, const Observation &seen)
        : options(checkout.requestedOptions()), emission(seen.emission)
    {
    }

    lifecycle::RunOptions options; ///< the request, with the user's answers, the proofs and the leftovers
    std::optional<operations::StateReport> drift;
    QStringList validationErrors;
    bool hasEvidence = false; ///< the checkout was searched for proofs of removals

    lifecycle::Emission emission;
    QList<PlannedRoot> roots;
    QList<lifecycle::Summary::Part> parts;
    QMap<QString, QString> bakePlan;
    QList<operations::DrawnAlias> aliases;

    QList<lifecycle::RemovalDecision> removals;
    QList<lifecycle::Block> lateBlocks;  ///< reported after the plans
    QList<lifecycle::AccessLoss> losses; ///< which the first approval revokes
    QList<AccountChange> accounts;
    pending::ApplyProgress settled; ///< the accounts that need no plan, or cannot get one
    RunForecast forecast;
};

/// Without its bucket, a project has no state, and so nothing that `destroy` could delete.
inline bool hasWorkToPlan(const RunRequest &request, const Observation &seen)
{
    return request.plans() && !(request.isShutdown && seen.lacksStateBucket);
}

/// Complete decisions, with the observation that they rest on.
struct Decided : Decisions
{
    Decided(const Observed &seen, Decisions decisions) : Decisions(std::move(decisions)), observed(seen) {}

    const Observed &observed;
};

} // namespace csis::runs
