// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/events/gatereport.h"

#include "core/gate/explain.h"

namespace csis::events {

GateReport reportOf(const gate::Verdict &verdict)
{
    const gate::Plan &plan = verdict.plan;
    GateReport report{.verdict = verdict.outcome,
                      .rule = verdict.rule,
                      .blocks = verdict.blocks,
                      .counts = Counts{plan.creates, plan.updates, plan.replaces, plan.destroys, plan.noops},
                      .notes = verdict.notes,
                      .fingerprint = plan.fingerprint};
    for (const gate::Change &change : plan.changes)
        report.changes.append(
            {change, gate::explain(change), plan.facts ? std::optional(change.lossClass()) : std::nullopt});
    if (plan.facts) {
        report.drift = {plan.facts->drifted, plan.facts->vanished};
        report.checks = plan.facts->failedChecks;
    }
    return report;
}

} // namespace csis::events
