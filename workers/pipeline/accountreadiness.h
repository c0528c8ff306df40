// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/observation.h"

namespace csis::runs {

/// Collects what the accounts lack and no plan adds. What the run depends on blocks it, and the rest are
/// warnings.
class Shortfalls
{
public:
    explicit Shortfalls(const Checkout &checkout) : m_checkout(checkout) {}

    bool canRepair(const live::Shortfall &shortfall) const;
    void report(const AccountReadiness &account, live::Shortfall shortfall);
    bool stopEveryPlan() const { return std::ranges::any_of(m_blocking, &live::Shortfall::stopsEveryPlan); }
    StageResult blockIfAny();

private:
    const Checkout &m_checkout;
    QList<live::Shortfall> m_blocking;
};

/// Looks for what the accounts lack. It blocks at once only if the backends cannot be read.
StageResult checkReadiness(const Checkout &checkout, Shortfalls &shortfalls, Observation &seen);

} // namespace csis::runs
