// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"

#include <functional>

namespace csis::runs {

struct BootstrapRequest
{
    TreeOptions tree;
    QString runtime; ///< empty: the default runtime
    bool planOnly = false;
    bool noEndpoints = false;
    std::function<void(const QString &)> report;
    std::function<bool(const QString &question)> approve;
};

/// Creates what a runtime needs and its account lacks, through a root module in _bootstrap/<runtime>: plan,
/// gate, approval, apply. Exits with 3 if the gate blocks the plan.
CommandAnswer bootstrapAccount(const BootstrapRequest &request);

} // namespace csis::runs
