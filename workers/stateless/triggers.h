// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/planview.h"

namespace csis::stateless {

/// How new ownership tags affect the resources that `replace_triggered_by` names. With a state, a rename or
/// an import updates nothing, so they must trigger nothing.
struct TriggerReview
{
    QSet<QString> quiet;   ///< "type.name" of those whose only updates are new ownership tags
    QList<Error> problems; ///< others have real changes too, and the plan has a triggered replacement
};

TriggerReview reviewTriggers(const PlanView &view, const QSet<QString> &triggers);

} // namespace csis::stateless
