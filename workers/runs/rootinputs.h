// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/runsession.h"

namespace csis::runs {

/// A read-only view of one root module in a run, for the checks that ask AWS, Okta or a backend.
struct RootInputs
{
    const RunSession &session;            ///< for notes and stop requests
    const LoadedTree &tree;               ///< its meta-state follows what the run records
    const config::Configuration &emitted; ///< the configuration as it applies to the target
    const lifecycle::Root &root;
    const QProcessEnvironment &environment;
};

} // namespace csis::runs
