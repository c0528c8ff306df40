// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// If the step is the `init` of a root module without a lock file, makes it select the AWS provider that the
/// tests use. If a constraint or a mirror rules that version out, the step runs again and selects the newest
/// allowed one.
void preferTestedProvider(RunContext &run, PlannedStep &init);

/// The same, unless the root module may have a state, which an older provider could be unable to read.
void preferTestedProvider(RunContext &run, PlannedStep &init, const lifecycle::Root &root);

} // namespace csis::runs
