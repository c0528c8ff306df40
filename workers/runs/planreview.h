// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/fingerprint.h"
#include "workers/runs/runcontext.h"

#include <QJsonArray>

namespace csis::runs {

/// One gated plan as the user sees it: its changes, its side effects, the gate's result, and the approval.
class PlanReview
{
public:
    /// `folder` is the working copy that holds the plan.
    PlanReview(RunContext &context, const PlannedRoot &planned, QString folder);

    /// The plan's JSON in plaintext, and the gate's report. The gate step writes both.
    QString planJsonPath() const;
    QString reportPath() const;

    void readGateResult(const process::Outcome &outcome);
    /// `log` is the output of the step that listed them.
    void readSideEffects(const process::Outcome &outcome, const QString &log);
    /// Sends the events `plan` and `gate`.
    void announce() const;

    bool isUnchanged() const;
    /// Whether the state lists resources that no longer exist. Only an apply drops them.
    bool hasVanishedResources() const;
    /// Whether the plan file is still the one that passed the gate.
    bool isIntact() const;
    /// Asks for approval, unless the same changes and side effects were approved earlier.
    bool confirm() const;
    void forgetApproval() const;

private:
    QString keptPlanPath() const;
    QString approvalKey() const;

    RunContext &m_context;
    const PlannedRoot &m_planned;
    QString m_folder;
    QString m_digest;
    QJsonObject m_report;
    QJsonArray m_sideEffects;
    std::optional<gate::PlanTerms> m_terms;
    bool m_refused = false;
};

} // namespace csis::runs
