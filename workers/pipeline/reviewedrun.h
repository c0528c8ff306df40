// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/reviewfile.h"
#include "workers/runs/rootrun.h"

namespace csis::runs {

/// A root module in a run of a project, whose plan `plan --out` saves.
class ReviewedRun : public RootRun
{
public:
    ReviewedRun(Checkout &checkout, RootSteps steps)
        : RootRun(checkout.session, std::move(steps)), m_checkout(checkout)
    {
    }

    /// Adds nothing unless a plan has passed the gate.
    void addReviewedPlan(gate::ReviewedPlans &plans) const
    {
        if (m_reviewed)
            plans.roots.insert(key(), *m_reviewed);
    }

protected:
    QString key() const { return reviewKey(m_checkout.request, m_steps.parent.id); }
    void setReviewedPlan(const gate::PlanTerms &terms) { m_reviewed = terms; }

    Checkout &m_checkout;

private:
    std::optional<gate::PlanTerms> m_reviewed;
};

} // namespace csis::runs
