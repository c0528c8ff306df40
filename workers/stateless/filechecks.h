// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/blockgraph.h"
#include "core/stateless/planview.h"
#include "workers/stateless/estaterequest.h"

// Rejects plans that would upload other files than OpenTofu does with a state.
namespace csis::stateless {

/// A file that the apply writes reaches the other of the two directories, the user's and the working copy,
/// only after the apply. Finds the blocks that may look for it there.
QList<Error> checkFilesWrittenByApply(const gate::DetailedPlan &plan, const BlockGraph &graph);

/// Finds the archives and uploads that include the record store. `json` is the plan that `plan` was read
/// from.
QList<Error> checkRecordsStayPrivate(const gate::DetailedPlan &plan, const QByteArray &json,
                                     const EstateRequest &request);

} // namespace csis::stateless
