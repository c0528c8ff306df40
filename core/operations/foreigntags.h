// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/notices.h"
#include "core/gate/detailedplan.h"
#include "core/meta/records.h"

namespace csis::operations {

/// A sentence for each tag that a plan removes and that something else has set. Its value is left out,
/// because it may be secret.
QStringList foreignTagNotes(const gate::DetailedPlan &plan, const meta::MetaState &meta = {});

/// The provider keeps a default tag in a root volume's `tags` after it was deleted in AWS, so no plan puts it
/// back. Only `tags_all` shows the loss.
QList<events::Note> lostRootTagNotes(const gate::DetailedPlan &plan);

} // namespace csis::operations
