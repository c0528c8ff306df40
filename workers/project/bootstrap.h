// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/guards.h"
#include "workers/runs/machines.h"
#include "workers/runs/runsession.h"

namespace csis::runs {

struct BootstrapRequest
{
    TreeOptions tree;
    QString runtime; ///< empty: the default runtime
    bool planOnly = false;
    bool ask = true;
    bool noEndpoints = false;
    bool remove = false; ///< destroy what earlier runs created
    QList<gate::GuardSanction> allowedChanges;
    bool isShutdown = false;    ///< the removal of `destroy`, which edits no file and keeps what is in use
    bool precedesApply = false; ///< an apply has offered it, and continues by itself
};

/// Creates what a runtime needs and its account lacks, through a root module in _bootstrap/<runtime>. Exits
/// with 3 if the gate blocks the plan.
CommandAnswer bootstrapAccount(const BootstrapRequest &request, RunSession &session);

} // namespace csis::runs
