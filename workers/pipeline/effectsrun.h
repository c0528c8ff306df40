// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/reviewedrun.h"

namespace csis::runs {

/// A lifecycle that has side effects but no root module. The list of side effects is its plan, which is
/// reviewed and approved like any other, and made again after the approval.
class EffectsRun : public ReviewedRun
{
public:
    /// Its steps, for the event `plan-of-run`.
    static RootSteps stepsOf(lifecycle::Lifecycle lifecycle);

    EffectsRun(Checkout &checkout, lifecycle::Lifecycle lifecycle);

protected:
    struct Effects
    {
        QList<events::SideEffect> list;
        QStringList notes;
    };

    /// Changes nothing. Meta-state has just been read.
    virtual Result<Effects> listEffects() = 0;
    /// Carries out what listEffects() last returned.
    virtual Result<void> applyEffects() = 0;

private:
    Result<QString> workingCopy(const PlannedStep &) final { return m_session.folder->path(); }
    Result<void> beforeStep(PlannedStep &step) final;
    Result<void> afterStep(const PlannedStep &step, const process::Outcome &outcome) final;
    void readGateResult(const process::Outcome &outcome) final;
    QList<gate::Block> reviewPlan() final;
    Result<void> checkStillCurrent() final;

    Result<Effects> currentEffects();
    Result<void> writePlan();

    QList<events::SideEffect> m_planned;
};

} // namespace csis::runs
