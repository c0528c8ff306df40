// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/foreign.h"
#include "workers/stateless/estaterequest.h"

namespace csis::stateless {

/// Fails if the plan would duplicate a resource that a local state of the root module lists, and that no
/// estate owns. A remote state is never read, so it stops every plan that creates something in a new estate.
/// `isNewEstate` means that it has neither resources nor records. Errors: "stateless.existing-state".
Result<void> checkExistingStates(const EstateRequest &request, const QList<hcl::Syntax> &rootFiles,
                                 const PlanView &view, const CloudAccess &cloud, bool isNewEstate);

} // namespace csis::stateless
