// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/stateexpectation.h"

#include "core/gate/planfile.h"
#include "core/lifecycle/appliedstate.h"
#include "workers/runs/planinputs.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {

bool hasMissedState(const SharedBackend &backend, const QString &folder)
{
    const std::optional<QByteArray> stored = backend.lastState();
    const auto planned =
        gate::planMember(contentsOf(folder + u"/tfplan"_s), "tfstate").and_then(lifecycle::readRootState);
    if (!stored || !planned || planned->serial > 0 || planned->addresses > 0)
        return false;
    const Result<lifecycle::RootState> known = lifecycle::readRootState(*stored);
    return known && known->addresses > 0 && known->lineage != planned->lineage;
}

void repeatIfStateIsMissed(PlannedStep &step, const std::shared_ptr<SharedBackend> &backend,
                           bool hasProducers)
{
    const bool isPlan = step.kind == events::StepKind::Plan;
    if (!isPlan && step.kind != events::StepKind::Apply)
        return;
    step.repeats = [=, folder = step.process.folder, attempts = std::make_shared<int>()](const QString &log,
                                                                                         bool hasFailed) {
        constexpr int mostAttempts = 4;
        const QString last = log.section(u"\n$ "_s, -1); // each attempt begins with its command line
        const bool isMissed = !isPlan     ? hasFailed && last.contains("Error: Saved plan is stale"_L1)
                              : hasFailed ? hasProducers && last.contains("Unable to find remote state"_L1)
                                          : hasMissedState(*backend, folder);
        return isMissed && ++*attempts < mostAttempts;
    };
}

void expectAppliedState(SharedBackend &backend, const gate::DetailedPlan &plan, bool hasSucceeded)
{
    using enum StateStore::Expected;
    // Other changes can leave the state as it was, as when they only undo drift.
    const bool changesIds = std::ranges::any_of(plan.resources, [](const gate::ResourceChange &change) {
        return (change.creates() || change.destroys()) &&
               (change.type == "aws_instance"_L1 || change.type == "aws_ebs_volume"_L1);
    });
    const bool creates = std::ranges::any_of(plan.resources, &gate::ResourceChange::creates);
    backend.expectState(hasSucceeded && changesIds ? Newer : hasSucceeded && creates ? Existing : Probably);
}

} // namespace csis::runs
