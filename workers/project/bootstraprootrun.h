// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/guards.h"
#include "workers/runs/rootrun.h"

#include <functional>

namespace csis::runs {

/// The root module of `bootstrap`.
class BootstrapRootRun : public RootRun
{
public:
    BootstrapRootRun(RunSession &session, RootSteps steps, QList<gate::GuardSanction> allowed,
                     std::function<Result<void>()> check);

    /// An institution may deny budgets, and the project works without one.
    bool hasFailedOnlyAtBudget() const { return m_hasFailedOnlyAtBudget; }

private:
    Result<QString> workingCopy(const PlannedStep &step) override { return step.process.folder; }
    Result<void> checkStillCurrent() override { return m_check(); }
    Result<void> afterStep(const PlannedStep &step, const process::Outcome &outcome) override;
    void readGateResult(const process::Outcome &outcome) override;
    QList<gate::Block> reviewPlan() override;

    QList<gate::GuardSanction> m_allowed;
    std::function<Result<void>()> m_check;
    bool m_hasFailedOnlyAtBudget = false;
};

} // namespace csis::runs
