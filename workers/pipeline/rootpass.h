// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/checkout.h"

namespace csis::runs {

/// Which of a root module's work belongs to the current pass. At first, all of it does.
class RootPass
{
public:
    RootPass(const Checkout &checkout, const lifecycle::Root &root) : m_checkout(checkout), m_root(root) {}

    QStringList postponed; ///< the names of the items that it leaves out

    /// The storage or instance for which a step exists; empty if it serves the whole root module.
    QString itemOf(const PlannedStep &step) const;
    /// Why the step is no part of this pass; empty if it is.
    QString reasonToSkip(const PlannedStep &step) const;
    /// Limits the arguments of a step to this pass.
    void adapt(PlannedStep &step) const;
    void noteDone(const PlannedStep &step);
    bool hasDone(lifecycle::StepKind kind) const
    {
        return std::ranges::contains(m_done, kind, &PlannedStep::kind);
    }
    bool hasDone(terraform::EffectKind effect) const;
    /// The declared items for which an apply did everything. `log` is needed only if it failed.
    QSet<model::ItemRef> finishedItems(const gate::DetailedPlan &plan,
                                       const std::optional<QString> &log) const;

    static bool carriesOut(const PlannedStep &step, terraform::EffectKind effect);

private:
    QStringList targets() const;

    const Checkout &m_checkout;
    const lifecycle::Root &m_root;
    QList<PlannedStep> m_done; ///< in any pass
};

} // namespace csis::runs
