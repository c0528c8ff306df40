// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/runsession.h"
#include "workers/stateless/estaterequest.h"
#include "workers/stateless/newrecordstore.h"

namespace csis::stateless {

/// What `stateless plan`, `apply`, `mv` or `import-state` is asked to do. Paths are absolute.
struct EstateJob
{
    EstateRequest request;
    QString action; ///< the command's name
    bool applies = false;
    bool dryRun = false; ///< everything is checked as for an apply, which is then skipped
    bool ask = true;
    bool onlyTags = false; ///< a plan that changes anything but ownership tags is blocked
    QString approvalOut;   ///< where to write an approval of the plan
    QString approved;      ///< an approval that the plan must match; it replaces the question
    QString outputs;       ///< where to write the outputs after the apply
    const NewRecordStore *newStore = nullptr; ///< is kept once the apply begins
};

struct EstateResult
{
    int exitCode = 0; ///< 1 for a failure, 3 if blocked or declined
    bool applied = false;
};

struct EstatePlan;

/// Why the file that `plan --out` wrote does not cover this plan; empty if it does.
Result<QList<gate::Block>> unapprovedBlocks(const QString &approvalFile, const EstatePlan &plan);

/// Takes a stateless root module through the run pipeline.
EstateResult runEstate(const EstateJob &job, runs::RunSession &session);

} // namespace csis::stateless
