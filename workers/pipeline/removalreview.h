// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"
#include "workers/team/checkoutevidence.h"

namespace csis::runs {

/// Collects what lifecycle::decideRemoval() needs in a run: proofs from the checkout, and requests from the
/// user.
class RemovalReview
{
public:
    explicit RemovalReview(RunContext &run);

    void findProofs();
    /// Lets the user confirm each deletion and each restored access without evidence by its name, if nothing
    /// else blocks the run.
    void askForNames();
    /// For `destroy`: requests the removal of everything.
    StageResult requestAll();
    void saveSightings() const;
    void saveRevocations() const;

private:
    Result<QList<model::RemovalRequest>> requestsForAll() const;
    StageResult confirmShutdown();

    RunContext &m_run;
    CheckoutEvidence m_evidence;
};

} // namespace csis::runs
