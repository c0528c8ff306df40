// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accessrevoker.h"
#include "workers/pipeline/applied.h"

namespace csis::runs {

/// The last two phases, for the accounts, the root modules and the lifecycles of builds. It returns the
/// progress even after a failure. A dry run only lists the commands.
Applied planAndApply(Checkout &checkout, const Decided &decided, AccessRevoker &revoker);

} // namespace csis::runs
