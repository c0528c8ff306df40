// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/seriesstatus.h"
#include "core/packer/buildtemplate.h"
#include "workers/runs/machines.h"
#include "workers/runs/runsession.h"

namespace csis::runs {

struct BakeRequest
{
    TreeOptions tree;
    lifecycle::BakeSelection selection;
    bool planOnly = false;
    bool ask = true;
    packer::Guest guest; ///< only for the sandbox
};

/// Shows which series are due, asks, builds each with Packer and records it. It stops at the first failure.
CommandAnswer bakeImages(const BakeRequest &request, RunSession &session);

} // namespace csis::runs
