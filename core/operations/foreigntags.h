// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/detailedplan.h"
#include "core/meta/records.h"

namespace csis::operations {

/// A sentence for each tag that a plan removes and that something else has set. Its value is left out,
/// because it may be secret.
QStringList foreignTagNotes(const gate::DetailedPlan &plan, const meta::MetaState &meta = {});

} // namespace csis::operations
