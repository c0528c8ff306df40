// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accountsurvey.h"

namespace csis::runs {

/// How `bootstrap` ends once its plan is done: it puts the security group into the configuration or takes it
/// out, and says what is left.
class BootstrapConclusion
{
public:
    BootstrapConclusion(Checkout &checkout, const AccountSurvey &survey);

    struct Outcome
    {
        bool hasChanges = false;
        bool hasFailedAtBudget = false; ///< everything else was applied
    };

    /// The closing lines.
    Result<QString> conclude(const Outcome &outcome);

private:
    QString describePreparation(bool changes);
    Result<QString> finishRemoval(bool changes);
    Result<void> saveClientGroups(const QStringList &groups) const;
    Result<void> declareClientGroup() const;

    Checkout &m_checkout;
    const AccountSurvey &m_survey;
    QStringList m_remarks; ///< what is left to do afterward
};

} // namespace csis::runs
